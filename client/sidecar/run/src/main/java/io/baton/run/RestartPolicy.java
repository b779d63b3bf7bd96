package io.baton.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Whether a command that has ended is started again here, and when: so many times within a while,
 * at once and then after pauses that double. Beyond that another member is to try, and this one
 * stays away for a time that doubles, too. Pure; times are nanoseconds of one clock.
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
   * None was needed yet.
   *
   * @param most within the window; 0: never
   */
  RestartPolicy(int most, long window) {
    this.most = most;
    this.window = window;
  }

  /** It has ended: how long to wait before the next start; empty: there is none here. */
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

  /** It was given up here: how long this member stays away. */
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
