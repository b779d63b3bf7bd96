package io.baton.health;

import io.baton.files.Quantities;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the times and durations in the descriptions of problems. All times are in UTC. */
public final class TimeText {

  private static final DateTimeFormatter INSTANT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private TimeText() {}

  /** Formats a full timestamp, such as {@code 2026-11-21T08:06:57.980Z}. */
  public static String instant(long epochMillis) {
    return INSTANT.format(Instant.ofEpochMilli(epochMillis));
  }

  /**
   * Formats a measured duration, such as {@code 306 ms}, {@code 2.23 s}, {@code 4m 5s}, {@code 3h
   * 11m} or {@code 12d 4h}.
   */
  public static String span(long millis) {
    if (millis < 1_000) {
      return Math.max(0, millis) + " ms";
    }
    if (millis < 60_000) {
      return String.format(Locale.ROOT, "%.2f s", millis / 1_000.0);
    }
    long seconds = millis / 1_000;
    if (seconds < 3_600) {
      return seconds / 60 + "m " + seconds % 60 + "s";
    }
    return seconds < 86_400
        ? seconds / 3_600 + "h " + seconds / 60 % 60 + "m"
        : seconds / 86_400 + "d " + seconds / 3_600 % 24 + "h";
  }

  /** Formats a range of durations as the value of a setting, such as {@code 500ms..1s}. */
  public static String range(long minMillis, long maxMillis) {
    return Quantities.textOfMillis(minMillis) + ".." + Quantities.textOfMillis(maxMillis);
  }
}
