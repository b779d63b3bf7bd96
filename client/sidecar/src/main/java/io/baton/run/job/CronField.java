package io.baton.run.job;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A field of a cron expression, which is read as Debian's cron reads it. Cron libraries refuse
 * several forms that real crontabs have, such as a step that is longer than its range.
 */
enum CronField {
  SECOND("second", 0, 59, ""),
  MINUTE("minute", 0, 59, ""),
  HOUR("hour", 0, 23, ""),
  DAY_OF_MONTH("day of the month", 1, 31, ""),
  MONTH("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
  DAY_OF_WEEK("day of the week", 0, 7, "sun mon tue wed thu fri sat");

  private static final Pattern RANGE =
      Pattern.compile(
          "(?:\\*|(?<from>[a-z0-9]++)(?:-(?<to>[a-z0-9]++)|(?!-)))"
              + "(?:/(?<step>[a-z0-9]++)|(?!/))(?<comma>,)?");

  private static final int LATE_SUNDAY = 7;

  private final String label;
  private final int min;
  private final int max;
  private final String names;

  CronField(String label, int min, int max, String names) {
    this.label = label;
    this.min = min;
    this.max = max;
    this.names = names;
  }

  /**
   * Returns the values that a field in lower case selects. Sunday is always 0.
   *
   * @param warnings receives the parts that cron accepts, but that have no effect
   * @throws IllegalArgumentException if the field is invalid
   */
  BitSet parse(String text, Consumer<String> warnings) {
    BitSet values = new BitSet();
    Matcher range = RANGE.matcher(text);
    int position = 0;
    do {
      if (!range.region(position, text.length()).lookingAt()) {
        throw new IllegalArgumentException(
            "the %s '%s' is not a list of values, ranges and steps".formatted(label, text));
      }
      select(range, values, warnings);
      position = range.end();
    } while (range.group("comma") != null);

    if (position < text.length()) {
      warnings.accept(
          "as in cron, '%s' in the %s is ignored".formatted(text.substring(position), label));
    }
    if (this == DAY_OF_WEEK && values.get(LATE_SUNDAY)) {
      values.set(0);
    }
    return values;
  }

  private void select(Matcher range, BitSet values, Consumer<String> warnings) {
    String first = range.group("from");
    String last = range.group("to");
    String step = range.group("step");
    int from = first == null ? min : value(first);
    int to = last != null ? value(last) : first == null || step != null ? max : from;
    if (from > 0 && "sun".equals(last)) {
      to = LATE_SUNDAY; // As in cronie. In Debian's cron, "sat-sun" selects nothing.
    }
    if (from > to) {
      warnings.accept(
          "as in cron, the range %s-%s selects no %s; to wrap around, write %s-%d,%d-%s"
              .formatted(first, last, label, first, max, min, last));
    }
    int stride = step == null ? 1 : step(step);
    for (int value = from; value <= to; value += stride) {
      values.set(value);
    }
  }

  private int value(String text) {
    int index = List.of(names.split(" ", -1)).indexOf(text);
    int value = index >= 0 ? min + index : number(text);
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "the %s '%s' is not between %d and %d".formatted(label, text, min, max));
    }
    return value;
  }

  private int step(String text) {
    int step = number(text);
    if (step < 1) {
      throw new IllegalArgumentException(
          "the step '%s' of the %s is not a positive number".formatted(text, label));
    }
    return step;
  }

  /** Returns -1 for anything but digits. All numbers above the maximum have the same effect. */
  private int number(String text) {
    return text.matches("[0-9]+")
        ? new BigInteger(text).min(BigInteger.valueOf(max + 1L)).intValue()
        : -1;
  }
}
