package io.baton.operator.internal;

import io.baton.files.Quantities;
import io.baton.health.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times and durations for display. All times are in UTC. */
public final class TimeFormats {
  private static final DateTimeFormatter CLOCK = utc("HH:mm:ss.SSS");
  private static final DateTimeFormatter SECOND = utc("HH:mm:ss");
  private static final DateTimeFormatter DAY = utc("MM-dd HH:mm");

  private TimeFormats() {}

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
  }

  /** Formats a full timestamp, such as {@code 2026-11-21T08:06:57.980Z}. */
  public static String instant(long epochMillis) {
    return TimeText.instant(epochMillis);
  }

  /** Formats the time of day with milliseconds, such as {@code 08:10:01.310}. */
  public static String clock(long epochMillis) {
    return CLOCK.format(Instant.ofEpochMilli(epochMillis));
  }

  /** Formats the time of day to the second, such as {@code 08:10:01}. */
  public static String second(long epochMillis) {
    return SECOND.format(Instant.ofEpochMilli(epochMillis));
  }

  /** Formats the month, day, hour and minute, such as {@code 11-21 08:10}. */
  public static String day(long epochMillis) {
    return DAY.format(Instant.ofEpochMilli(epochMillis));
  }

  /**
   * Formats a measured duration, such as {@code 306 ms}, {@code 2.23 s}, {@code 4m 5s}, {@code 3h
   * 11m} or {@code 12d 4h}.
   */
  public static String span(long millis) {
    return TimeText.span(millis);
  }

  /**
   * Formats a configured duration in the syntax of a setting, such as {@code 500ms}, {@code 3.5s}
   * or {@code 1h}.
   */
  public static String setting(long millis) {
    return Quantities.text(Duration.ofMillis(millis));
  }
}
