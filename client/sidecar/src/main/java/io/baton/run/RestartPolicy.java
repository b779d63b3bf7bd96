package io.baton.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether and when a command that has exited is restarted on this member. It allows a
 * limited number of restarts within a time window: the first immediately, and the others after
 * delays that double. Beyond that limit the member gives up, so that another member can try. The
 * member is then not a candidate for a backoff period, which also doubles each time. This class
 * does no I/O. All times are nanoseconds of the same clock.
 */
public final class RestartPolicy {
  private static final long INITIAL_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final int maxRestarts;
  private final long windowNanos;
  private final Deque<Long> restarts = new ArrayDeque<>();
  private long backoffNanos = INITIAL_DELAY_NANOS;
  private long gaveUpAtNanos = Long.MIN_VALUE;

  /**
   * Creates a policy with no recorded restarts.
   *
   * @param maxRestarts the maximum number of restarts within the window, or 0 to never restart
   */
  public RestartPolicy(int maxRestarts, long windowNanos) {
    this.maxRestarts = maxRestarts;
    this.windowNanos = windowNanos;
  }

  /**
   * Records that the command has exited. Returns the delay before the restart, or empty if the
   * restart limit is reached.
   */
  public OptionalLong nextDelayNanos(long nowNanos) {
    while (!restarts.isEmpty() && nowNanos - restarts.peekFirst() > windowNanos) {
      restarts.removeFirst();
    }
    if (restarts.size() >= maxRestarts) {
      return OptionalLong.empty();
    }
    long delayNanos = delayNanos(restarts.size());
    restarts.addLast(nowNanos);
    return OptionalLong.of(delayNanos);
  }

  /** Records that this member has given up. Returns how long it must not be a candidate. */
  public long backoffNanos(long nowNanos) {
    boolean repeated =
        gaveUpAtNanos != Long.MIN_VALUE && nowNanos - gaveUpAtNanos <= windowNanos + backoffNanos;
    backoffNanos = repeated ? Math.min(2 * backoffNanos, MAX_DELAY_NANOS) : INITIAL_DELAY_NANOS;
    gaveUpAtNanos = nowNanos;
    restarts.clear();
    return backoffNanos;
  }

  /** Returns the delay before a restart that follows this many recent ones. */
  public static long delayNanos(int earlierRestarts) {
    return earlierRestarts == 0
        ? 0
        : Math.min(INITIAL_DELAY_NANOS << Math.min(earlierRestarts - 1, 10), MAX_DELAY_NANOS);
  }
}
