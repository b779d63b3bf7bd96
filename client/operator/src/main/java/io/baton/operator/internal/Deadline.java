package io.baton.operator.internal;

import java.time.Duration;

/**
 * A point in time on this process's monotonic clock.
 *
 * @param nanos a value on the scale of {@link System#nanoTime}
 */
public record Deadline(long nanos) {
  /** Longer durations are capped at this value, so that nanoseconds do not overflow. */
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);

  /** Returns the deadline that is the given time from now. */
  public static Deadline in(Duration time) {
    return new Deadline(System.nanoTime()).plus(time);
  }

  /** Returns a deadline that is later by the given time. */
  public Deadline plus(Duration time) {
    return new Deadline(nanos + clamp(time).toNanos());
  }

  /** Limits a caller's timeout to a range in which calculations with it cannot overflow. */
  public static Duration clamp(Duration time) {
    if (time.isNegative()) {
      return Duration.ZERO;
    }
    return time.compareTo(MAX_DURATION) < 0 ? time : MAX_DURATION;
  }

  /** Returns the later of the two deadlines. */
  public Deadline orLater(Deadline other) {
    return other.nanos - nanos > 0 ? other : this;
  }

  /** Returns the remaining time, or zero if the deadline has passed. */
  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
  }

  /** Returns the time since the deadline, or zero if it is in the future. */
  public Duration elapsed() {
    return Duration.ofNanos(Math.max(0, System.nanoTime() - nanos));
  }

  /** Returns a suffix for a progress message, such as {@code " (timeout at 08:10:01 UTC)"}. */
  public String timeoutSuffix() {
    long atMillis = System.currentTimeMillis() + remaining().toMillis();
    boolean today = remaining().toHours() < 12;
    return " (timeout at %s UTC)"
        .formatted(today ? TimeFormats.second(atMillis) : TimeFormats.day(atMillis));
  }

  /** Returns whether the deadline has passed. */
  public boolean hasPassed() {
    return nanos - System.nanoTime() <= 0;
  }

  /** Sleeps for the given time, but not beyond the deadline. */
  public void sleep(Duration time) {
    try {
      Thread.sleep(remainingAtMost(time).toMillis());
    } catch (InterruptedException interrupted) {
      throw ClusterClient.interrupted();
    }
  }

  /** Returns the remaining time, capped at the given limit. */
  public Duration remainingAtMost(Duration limit) {
    Duration remaining = remaining();
    return remaining.compareTo(limit) < 0 ? remaining : limit;
  }
}
