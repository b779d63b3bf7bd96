package io.baton.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether and when a command that has exited is restarted on this member. It allows a limited number of restarts within a time window: the first immediately, and the others after delays that double. Beyond that limit the member gives up, so that another member can try, and is not a candidate for a backoff period that also doubles. This class does no I/O. All times are nanoseconds of the same clock.
 */
final class RestartPolicy {
  private static final long FIRST_PAUSE = TimeUnit.SECONDS.toNanos(1);
  private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(30);

  private final int most;
  private final long window;
  private final Deque<Long> restarts = new ArrayDeque<>();
  private long absence = FIRST_PAUSE;
  private long gaveUpAt = Long.MIN_VALUE;

  /**
   * Creates a policy with no recorded restarts.
   * @param most the maximum number of restarts within the window, or 0 to never restart
   */
  RestartPolicy(int most, long window) {
    this.most = most;
    this.window = window;
  }

  /**
   * Records that the command has exited. Returns the delay before the restart, or empty if the restart limit is reached.
   */
  OptionalLong next(long now) {
    while (!restarts.isEmpty() && now - restarts.peekFirst() > window) {
      restarts.removeFirst();
    }
    if (restarts.size() >= most) {
      return OptionalLong.empty();
    }
    long pause = restarts.isEmpty() ? 0 : doubled(FIRST_PAUSE, restarts.size() - 1);
    restarts.addLast(now);
    return OptionalLong.of(pause);
  }

  /**
   * Records that this member has given up. Returns how long it must not be a candidate.
   */
  long absence(long now) {
    boolean again = gaveUpAt != Long.MIN_VALUE && now - gaveUpAt <= window + absence;
    absence = again ? Math.min(2 * absence, LONGEST_PAUSE) : FIRST_PAUSE;
    gaveUpAt = now;
    restarts.clear();
    return absence;
  }

  private static long doubled(long pause, int times) {
    return Math.min(pause << Math.min(times, 10), LONGEST_PAUSE);
  }
}
