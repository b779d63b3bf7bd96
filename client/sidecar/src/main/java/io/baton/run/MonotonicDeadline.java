package io.baton.run;

import java.time.Duration;

/** A point in time, measured with {@link System#nanoTime}. */
public record MonotonicDeadline(long nanos) {
  /** A deadline so far in the future that it is never reached. */
  public static final MonotonicDeadline NONE = after(Duration.ofDays(36_500));

  public static MonotonicDeadline after(Duration duration) {
    return new MonotonicDeadline(System.nanoTime() + duration.toNanos());
  }

  /** Returns the time that is left, or zero if the deadline has passed. */
  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
  }

  public boolean hasPassed() {
    return nanos - System.nanoTime() <= 0;
  }

  /** Returns the earlier of this deadline and the current time plus the duration. */
  public MonotonicDeadline atMost(Duration duration) {
    return remaining().compareTo(duration) <= 0 ? this : after(duration);
  }
}
