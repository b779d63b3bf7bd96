package io.baton.agent.health;

import java.time.Duration;

/**
 * The schedule and thresholds of a health check. Immutable.
 *
 * @param interval the time from the end of one run to the start of the next
 * @param timeout how long a run may take
 * @param rise the number of consecutive successes after which the check is healthy
 * @param fall the number of consecutive failures after which the check is unhealthy
 */
public record CheckSettings(Duration interval, Duration timeout, int rise, int fall) {
  /**
   * The defaults: an interval of 2 s, a timeout of 1 s, healthy after one success, and unhealthy
   * after three failures.
   */
  public static final CheckSettings DEFAULT =
      new CheckSettings(Duration.ofSeconds(2), Duration.ofSeconds(1), 1, 3);

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a duration is not positive, or a threshold is less than 1
   */
  public CheckSettings {
    if (interval.isNegative() || interval.isZero() || timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("interval and timeout must be positive");
    }
    if (rise < 1 || fall < 1) {
      throw new IllegalArgumentException(
          "the health check thresholds 'rise' and 'fall' must each be at least 1, but are "
              + rise
              + " and "
              + fall);
    }
  }

  /** Returns a copy with the given interval. */
  public CheckSettings every(Duration newInterval) {
    return new CheckSettings(newInterval, timeout, rise, fall);
  }

  /** Returns a copy with the given timeout. */
  public CheckSettings within(Duration newTimeout) {
    return new CheckSettings(interval, newTimeout, rise, fall);
  }

  /** Returns a copy with the given rise and fall thresholds. */
  public CheckSettings thresholds(int newRise, int newFall) {
    return new CheckSettings(interval, timeout, newRise, newFall);
  }
}
