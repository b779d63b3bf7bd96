package io.baton.run.job;

import io.baton.agent.job.Schedule;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A crontab expression, with an optional first field for seconds. It knows only local times,
 * because {@link Schedule#inZone} handles daylight saving changes. Immutable.
 */
public final class CronExpression {
  /** Every date falls on every day of the week between these two years. */
  private static final LocalDate CYCLE_START = LocalDate.of(2000, 1, 1);

  private static final LocalDate CYCLE_END = LocalDate.of(2028, 1, 1);

  private static final Map<String, String> NICKNAMES =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  private final String text;
  private final Map<CronField, String> texts = new EnumMap<>(CronField.class);
  private final Map<CronField, BitSet> values = new EnumMap<>(CronField.class);
  private final List<String> warnings = new ArrayList<>();
  private final boolean isEverDue;

  private CronExpression(String text, List<String> fields) {
    this.text = text;
    for (CronField field : CronField.values()) {
      texts.put(field, fields.get(texts.size()));
      values.put(field, field.parse(text(field), warnings::add));
    }
    isEverDue =
        firstTimeFrom(LocalTime.MIDNIGHT).isPresent()
            && CYCLE_START.datesUntil(CYCLE_END).anyMatch(this::matches);
    if (!isEverDue) {
      warnings.add("'" + text + "' is never due");
    }
  }

  /**
   * Parses an expression. Like cron, this accepts one that is never due: see {@link #warnings}.
   *
   * @throws IllegalArgumentException if the expression is invalid
   */
  public static CronExpression parse(String expression) {
    String text = expression.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    List<String> fields =
        new ArrayList<>(List.of(NICKNAMES.getOrDefault(text, text).split(" ", -1)));
    if (fields.size() == 5) {
      fields.addFirst("0");
    } else if (text.startsWith("@")) {
      throw new IllegalArgumentException(
          "'%s' is not one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly and @annually"
              .formatted(expression));
    } else if (fields.size() != 6) {
      throw new IllegalArgumentException(
          "'"
              + expression
              + "' must have 5 fields, or 6 with seconds; quote it, as in '0 6 * * *'");
    }
    try {
      return new CronExpression(text, fields);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + expression + "' is invalid: " + e.getMessage(), e);
    }
  }

  /** Describes what is valid in this expression, but probably does not do what its author meant. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the schedule of this expression in a time zone. */
  public Schedule inZone(ZoneId zone) {
    return Schedule.inZone("cron " + text, zone, this::next);
  }

  /**
   * Returns the times at which a cron daemon in a time zone starts a line with this expression.
   * They differ from {@link #inZone} only around daylight saving changes.
   */
  public Schedule asStartedByCron(ZoneId zone) {
    return CrontabTimes.of(this, zone);
  }

  /** Returns whether cron treats this as a wildcard line, which has no fixed time of day. */
  boolean isWildcard() {
    return startsWithStar(CronField.MINUTE) || startsWithStar(CronField.HOUR);
  }

  /** Returns whether the expression matches the same minutes in every hour. */
  boolean isHourly() {
    return EnumSet.range(CronField.HOUR, CronField.DAY_OF_WEEK).stream()
        .map(this::text)
        .allMatch("*"::equals);
  }

  /** Returns the first matching time strictly after the given one. */
  Optional<LocalDateTime> next(LocalDateTime after) {
    if (!isEverDue) {
      return Optional.empty();
    }
    LocalDateTime from = after.withNano(0).plusSeconds(1);
    while (true) {
      LocalDate day = from.toLocalDate();
      Optional<LocalTime> time =
          matches(day) ? firstTimeFrom(from.toLocalTime()) : Optional.empty();
      if (time.isPresent()) {
        return time.map(day::atTime);
      }
      from = day.plusDays(1).atStartOfDay();
    }
  }

  /** As in crontab, one matching day field is enough unless either of them starts with a star. */
  private boolean matches(LocalDate day) {
    boolean dayOfMonth = values(CronField.DAY_OF_MONTH).get(day.getDayOfMonth());
    boolean dayOfWeek = values(CronField.DAY_OF_WEEK).get(day.getDayOfWeek().getValue() % 7);
    boolean needsBoth =
        startsWithStar(CronField.DAY_OF_MONTH) || startsWithStar(CronField.DAY_OF_WEEK);
    return values(CronField.MONTH).get(day.getMonthValue())
        && (needsBoth ? dayOfMonth && dayOfWeek : dayOfMonth || dayOfWeek);
  }

  private Optional<LocalTime> firstTimeFrom(LocalTime from) {
    int firstSecond = from.getSecond();
    for (int minute = from.toSecondOfDay() / 60; minute < 24 * 60; minute++) {
      int second = values(CronField.SECOND).nextSetBit(firstSecond);
      if (second >= 0
          && values(CronField.HOUR).get(minute / 60)
          && values(CronField.MINUTE).get(minute % 60)) {
        return Optional.of(LocalTime.of(minute / 60, minute % 60, second));
      }
      firstSecond = 0;
    }
    return Optional.empty();
  }

  private boolean startsWithStar(CronField field) {
    return text(field).startsWith("*");
  }

  private String text(CronField field) {
    return Objects.requireNonNull(texts.get(field));
  }

  private BitSet values(CronField field) {
    return Objects.requireNonNull(values.get(field));
  }

  /** Returns the expression in lower case, with one space between its fields. */
  @Override
  public String toString() {
    return text;
  }
}
