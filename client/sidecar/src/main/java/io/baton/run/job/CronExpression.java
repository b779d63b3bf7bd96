package io.baton.run.job;

import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.baton.agent.job.Schedule;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A crontab expression, with an optional first field for seconds. The cron library sees only local
 * times, because {@link Schedule#inZone} handles daylight saving changes. Immutable.
 */
public final class CronExpression {
  private static final int DAY_OF_MONTH = 3;
  private static final int DAY_OF_WEEK = 5;

  /**
   * Steps over a whole minute, hour and day, which the library rejects. Longer ones stay invalid,
   * because cron would not run them at the interval that they suggest.
   */
  private static final List<String> WHOLE_STEPS = List.of("*/60", "*/60", "*/24");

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

  /** A time is due if it matches any of these. */
  private final List<ExecutionTime> alternatives;

  private CronExpression(String text, List<ExecutionTime> alternatives) {
    this.text = text;
    this.alternatives = alternatives;
  }

  /**
   * Parses an expression.
   *
   * @throws IllegalArgumentException if the expression is invalid, or matches no date
   */
  public static CronExpression parse(String expression) {
    String text = expression.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    List<String> fields =
        new ArrayList<>(List.of(NICKNAMES.getOrDefault(text, text).split(" ", -1)));
    if (fields.size() == 5) {
      fields.add(0, "0");
    } else if (fields.size() != 6) {
      throw new IllegalArgumentException(
          "'"
              + expression
              + "' must have 5 fields, or 6 with seconds; quote it, as in '0 6 * * *'");
    }
    for (int field = 0; field < WHOLE_STEPS.size(); field++) {
      if (fields.get(field).equals(WHOLE_STEPS.get(field))) {
        fields.set(field, "0");
      }
    }
    // The library reads "sun" as 7, which cannot begin a range.
    fields.set(DAY_OF_WEEK, fields.get(DAY_OF_WEEK).replace("sun-sun", "0").replace("sun-", "0-"));
    try {
      CronExpression cron = new CronExpression(text, alternatives(fields));
      if (cron.next(LocalDateTime.of(2000, 1, 1, 0, 0)).isPresent()) {
        return cron;
      }
    } catch (RuntimeException e) { // the library throws several types for malformed fields
      String reason =
          String.valueOf(e.getMessage()).replace("Failed to parse cron expression. ", "");
      throw new IllegalArgumentException("'" + expression + "' is invalid: " + reason, e);
    }
    throw new IllegalArgumentException("'" + expression + "' matches no date");
  }

  /** As in crontab, one matching day field is enough unless either of them starts with a star. */
  private static List<ExecutionTime> alternatives(List<String> fields) {
    return fields.get(DAY_OF_MONTH).startsWith("*") || fields.get(DAY_OF_WEEK).startsWith("*")
        ? List.of(matchingAll(fields))
        : List.of(
            matchingAll(ignoring(fields, DAY_OF_MONTH)),
            matchingAll(ignoring(fields, DAY_OF_WEEK)));
  }

  private static List<String> ignoring(List<String> fields, int index) {
    List<String> copy = new ArrayList<>(fields);
    copy.set(index, "*");
    return copy;
  }

  private static ExecutionTime matchingAll(List<String> fields) {
    CronDefinitionBuilder syntax = CronDefinitionBuilder.defineCron();
    syntax.withSeconds().withValidRange(0, 59).withStrictRange().and();
    syntax.withMinutes().withValidRange(0, 59).withStrictRange().and();
    syntax.withHours().withValidRange(0, 23).withStrictRange().and();
    syntax.withDayOfMonth().withValidRange(1, 31).withStrictRange().and();
    syntax.withMonth().withValidRange(1, 12).withStrictRange().and();
    syntax
        .withDayOfWeek()
        .withValidRange(0, 7)
        .withMondayDoWValue(1)
        .withIntMapping(7, 0)
        .withStrictRange()
        .and();
    CronParser parser = new CronParser(syntax.matchDayOfWeekAndDayOfMonth().instance());
    return ExecutionTime.forCron(parser.parse(String.join(" ", fields)));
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
    List<String> fields = lastFiveFields();
    return fields.get(0).startsWith("*") || fields.get(1).startsWith("*");
  }

  /** Returns whether the expression matches the same minutes in every hour. */
  boolean isHourly() {
    return lastFiveFields().stream().skip(1).allMatch("*"::equals);
  }

  private List<String> lastFiveFields() {
    List<String> fields = List.of(NICKNAMES.getOrDefault(text, text).split(" ", -1));
    return fields.subList(fields.size() - 5, fields.size());
  }

  /** Returns the first matching time strictly after the given one. */
  Optional<LocalDateTime> next(LocalDateTime after) {
    ZonedDateTime from = after.withNano(0).atZone(ZoneOffset.UTC);
    return alternatives.stream()
        .flatMap(times -> times.nextExecution(from).stream())
        .map(ZonedDateTime::toLocalDateTime)
        .min(Comparator.naturalOrder());
  }
}
