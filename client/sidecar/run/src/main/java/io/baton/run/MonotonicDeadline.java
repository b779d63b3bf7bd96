package io.baton.run;

import java.time.Duration;

/** A point in time, measured with {@link System#nanoTime}. */
record MonotonicDeadline(long nanos) {
  /** A deadline so far in the future that it is never reached. */
  static final MonotonicDeadline NONE = after(Duration.ofDays(36_500));

  static MonotonicDeadline after(Duration duration) {
    return new MonotonicDeadline(System.nanoTime() + duration.toNanos());
  }

  /** Returns the time that is left, or zero if the deadline has passed. */
  Duration remaining() {
    return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
  }

  boolean hasPassed() {
    return nanos - System.nanoTime() <= 0;
  }

  /** Returns the earlier of this deadline and the current time plus the duration. */
  MonotonicDeadline atMost(Duration duration) {
    return remaining().compareTo(duration) <= 0 ? this : after(duration);
  }
}
