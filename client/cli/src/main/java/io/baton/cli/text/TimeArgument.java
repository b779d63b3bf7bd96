package io.baton.cli.text;

import io.baton.files.Quantities;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Parses a point in time from the command line. Times without an offset are UTC. */
public final class TimeArgument {
  private TimeArgument() {}

  /**
   * Parses one of these forms:
   *
   * <ul>
   *   <li>a duration before now, such as {@code 30m} or {@code 1d}
   *   <li>{@code now}, {@code today} or {@code yesterday}
   *   <li>a time of day such as {@code 08:15}, which means its most recent occurrence
   *   <li>{@code 2026-11-21}, {@code 2026-11-21 08:15} or {@code 2026-11-21T08:06:57.980Z}
   * </ul>
   *
   * @throws IllegalArgumentException if the text is invalid; the message is suitable for users
   */
  public static Instant parse(String text, Instant now) {
    String input = text.strip();
    LocalDate today = now.atOffset(ZoneOffset.UTC).toLocalDate();
    try {
      switch (input.toLowerCase(Locale.ROOT)) {
        case "now" -> {
          return now;
        }
        case "today" -> {
          return start(today);
        }
        case "yesterday" -> {
          return start(today.minusDays(1));
        }
        default -> {}
      }
      if (input.matches("[0-9]{1,2}:[0-9]{2}(:.*)?")) {
        Instant moment = start(today, LocalTime.parse(padded(input)));
        return moment.isAfter(now) ? moment.minus(Duration.ofDays(1)) : moment;
      }
      if (input.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
        return start(LocalDate.parse(input));
      }
      if (input.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt ].*")) {
        return dateAndTime(input);
      }
      return now.minus(Quantities.longDuration(input));
    } catch (DateTimeException | IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid time; use 30m, 1d, yesterday, 08:15 or '2026-11-21 08:15'",
          invalid);
    }
  }

  private static Instant dateAndTime(String input) {
    LocalDate date = LocalDate.parse(input.substring(0, 10));
    String time = input.substring(11).strip();
    return time.matches(".*([Zz]|[-+][0-9:]+)")
        ? OffsetDateTime.parse(date + "T" + padded(time)).toInstant()
        : start(date, LocalTime.parse(padded(time)));
  }

  private static String padded(String time) {
    return time.matches("[0-9]:.*") ? "0" + time : time;
  }

  private static Instant start(LocalDate date) {
    return start(date, LocalTime.MIDNIGHT);
  }

  private static Instant start(LocalDate date, LocalTime time) {
    return date.atTime(time).toInstant(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS);
  }
}
