package io.baton.cli.timeline;

/**
 * Divides a period into equal steps of a round length, such as 5 seconds or 1 hour.
 *
 * @param fromMillis the start of the first step
 */
record TimeScale(long fromMillis, long stepMillis, int count) {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long[] ROUND_STEPS = {
    1,
    2,
    5,
    10,
    20,
    50,
    100,
    200,
    500,
    SECOND,
    2 * SECOND,
    5 * SECOND,
    10 * SECOND,
    15 * SECOND,
    30 * SECOND,
    MINUTE,
    2 * MINUTE,
    5 * MINUTE,
    10 * MINUTE,
    15 * MINUTE,
    30 * MINUTE,
    HOUR,
    2 * HOUR,
    3 * HOUR,
    6 * HOUR,
    12 * HOUR,
  };

  /**
   * Returns a scale of at most {@code atMost} steps that ends at {@code to}, and starts at or
   * shortly before {@code from}.
   */
  static TimeScale between(long from, long to, int atMost) {
    long length = Math.max(1, to - from);
    long step = step(length, atMost);
    int count = (int) ((length + step - 1) / step);
    return new TimeScale(to - count * step, step, count);
  }

  private static long step(long length, int atMost) {
    for (long step : ROUND_STEPS) {
      if (length <= step * atMost) {
        return step;
      }
    }
    long days = (length + DAY * atMost - 1) / (DAY * atMost);
    return days * DAY;
  }

  /**
   * Returns the start time of a step. For the index {@code count}, returns the end of the scale.
   */
  long begin(int index) {
    return fromMillis + index * stepMillis;
  }

  /**
   * Returns the index of the step that contains the time, or -1 if the time is outside the scale.
   */
  int indexOf(long atMillis) {
    boolean within = atMillis >= fromMillis && atMillis <= begin(count);
    return within ? (int) Math.min(count - 1, (atMillis - fromMillis) / stepMillis) : -1;
  }

  /** Returns whether the scale is longer than a day, so that labels need a date. */
  boolean needsDate() {
    return begin(count) - fromMillis > DAY;
  }
}
