package io.baton.jepsen.trials;

/**
 * Times that are not to be passed, in milliseconds.
 *
 * @param medianMillis for the median
 * @param maximumMillis for every one
 */
public record TimeBounds(long medianMillis, long maximumMillis) {
  /** Stands for no bound. */
  static final long UNBOUNDED = Long.MAX_VALUE;

  public static final TimeBounds NONE = new TimeBounds(UNBOUNDED, UNBOUNDED);

  public static TimeBounds median(long millis) {
    return new TimeBounds(millis, UNBOUNDED);
  }

  public static TimeBounds maximum(long millis) {
    return new TimeBounds(UNBOUNDED, millis);
  }
}
