package io.baton.jepsen.trials;

/**
 * Upper bounds for the measured times of an experiment.
 *
 * @param medianMillis the bound for the median
 * @param maximumMillis the bound for every single trial
 */
public record TimeBounds(long medianMillis, long maximumMillis) {
  /** The value that means that there is no bound. */
  static final long UNBOUNDED = Long.MAX_VALUE;

  public static final TimeBounds NONE = new TimeBounds(UNBOUNDED, UNBOUNDED);

  public static TimeBounds median(long millis) {
    return new TimeBounds(millis, UNBOUNDED);
  }

  public static TimeBounds maximum(long millis) {
    return new TimeBounds(UNBOUNDED, millis);
  }
}
