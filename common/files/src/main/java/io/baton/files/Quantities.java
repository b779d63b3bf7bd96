package io.baton.files;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations, sizes, numbers and keywords in human-friendly formats. Invalid or ambiguous
 * input causes an {@link IllegalArgumentException} with a one-line message that starts with the
 * quoted input.
 *
 * <p>Durations and sizes have one grammar: {@code 0}, or a sum of numbers with different units, in
 * any order.
 */
public final class Quantities {
  private static final String NUMBER = "[0-9]{1,15}(?:\\.[0-9]{1,20})?";
  private static final Pattern PART = Pattern.compile("(" + NUMBER + ")\\s*([a-z]+)[\\s,]*");
  private static final Pattern MONTHS = Pattern.compile("(" + NUMBER + ")\\s*M");

  /** A number whose point may separate thousands. Eighths, such as 1.125, are decimals. */
  private static final Pattern GROUPED =
      Pattern.compile("[1-9][0-9]{0,2}\\.(?!125|375|625|875)[0-9]{3}");

  private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  /**
   * A kind of quantity.
   *
   * @param units the value of a unit in milliseconds or bytes, or 0 for an unknown unit
   * @param withDecimals the values of the units with which three decimals are usual
   * @param unitAdvice a format that adds a unit to a bare number
   */
  private record Kind(
      String name,
      ToLongFunction<String> units,
      Set<Long> withDecimals,
      String examples,
      String unitAdvice) {
    IllegalArgumentException invalid(String text) {
      return new IllegalArgumentException(
          "'" + text + "' is not a " + name + ": write " + examples);
    }
  }

  private static final Kind DURATION =
      new Kind(
          "duration",
          Quantities::unitMillis,
          Set.of(1_000L),
          "500ms, 3s, 1.5s, 5m or 1h",
          "%1$ss or %1$sms");

  private static final Kind SIZE =
      new Kind(
          "size",
          Quantities::unitBytes,
          Set.of(1L << 30, 1L << 40),
          "64KB, 512MB or 2GB",
          "%1$sMB or %1$sGB");

  private Quantities() {}

  /**
   * Parses a duration such as {@code 500ms}, {@code 5s}, {@code 1.5 h}, {@code 1m30s}, {@code 10
   * min}, {@code PT5S} or {@code 0}.
   */
  public static Duration duration(String text) {
    BigDecimal millis = text.strip().matches("[Pp].*") ? isoMillis(text) : sum(DURATION, text);
    long rounded = millis.setScale(0, RoundingMode.HALF_UP).longValueExact();
    if (rounded == 0 && millis.signum() > 0) {
      throw new IllegalArgumentException("'" + text + "' is shorter than 1ms");
    }
    return Duration.ofMillis(rounded);
  }

  /**
   * Parses a {@link #duration} that can plausibly be months long, so that {@code 3M} is ambiguous.
   */
  public static Duration longDuration(String text) {
    Matcher months = MONTHS.matcher(text.strip());
    if (months.matches()) {
      String minutes = months.group(1) + "m";
      throw new IllegalArgumentException(
          "'%s' could mean minutes or months: write %s, or days as in 90d"
              .formatted(text, minutes));
    }
    return duration(text);
  }

  private static BigDecimal sum(Kind kind, String text) {
    String words = text.strip().toLowerCase(Locale.ROOT);
    if (words.matches("0+(\\.0+)?")) {
      return BigDecimal.ZERO;
    }
    if (words.matches(NUMBER)) {
      throw new IllegalArgumentException(
          "'" + text + "' has no unit: write " + kind.unitAdvice().formatted(words));
    }
    if (words.matches("[0-9]++,[0-9].*")) {
      throw new IllegalArgumentException(
          "'%s' contains a comma: write %s if that is what you mean"
              .formatted(text, words.replaceFirst(",", ".")));
    }
    BigDecimal sum = BigDecimal.ZERO;
    Set<Long> units = new HashSet<>();
    String problem = "";
    Matcher part = PART.matcher(words);
    for (int end = 0; end < words.length(); end = part.end()) {
      long unit =
          part.region(end, words.length()).lookingAt()
              ? kind.units().applyAsLong(part.group(2))
              : 0;
      if (unit == 0) {
        throw kind.invalid(text);
      }
      boolean another = !units.add(unit) || part.group().contains(",");
      if (problem.isEmpty() && another) {
        problem =
            "'%s' is more than one %s: write each unit once, and no comma"
                .formatted(text, kind.name());
      } else if (problem.isEmpty()
          && !kind.withDecimals().contains(unit)
          && GROUPED.matcher(part.group(1)).matches()) {
        problem = groupingProblem(text, part.group(1), part.group(2));
      }
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    }
    if (units.isEmpty() || sum.compareTo(MAX) > 0) {
      throw kind.invalid(text);
    }
    if (!problem.isEmpty()) {
      throw new IllegalArgumentException(problem);
    }
    return sum;
  }

  /**
   * Formats a duration so that {@link #duration} can parse it: {@code 500ms}, {@code 3.5s}, {@code
   * 1h}.
   */
  public static String text(Duration duration) {
    return textOfMillis(duration.toMillis());
  }

  /** Like {@link #text}, for a number of milliseconds. */
  public static String textOfMillis(long millis) {
    if (millis >= 3_600_000 && millis % 3_600_000 == 0) {
      return millis / 3_600_000 + "h";
    }
    if (millis >= 60_000 && millis % 60_000 == 0) {
      return millis / 60_000 + "m";
    }
    return millis < 1_000
        ? millis + "ms"
        : BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
  }

  private static long unitMillis(String unit) {
    return switch (unit) {
      case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds" -> 1;
      case "s", "sec", "secs", "second", "seconds" -> 1_000;
      case "m", "min", "mins", "minute", "minutes" -> 60_000;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
      case "d", "day", "days" -> 86_400_000;
      case "w", "week", "weeks" -> 604_800_000;
      default -> 0;
    };
  }

  private static BigDecimal isoMillis(String text) {
    try {
      Duration duration = Duration.parse(text.strip());
      BigDecimal millis =
          BigDecimal.valueOf(duration.getSeconds(), -3)
              .add(BigDecimal.valueOf(duration.getNano(), 6));
      if (!duration.isNegative() && millis.compareTo(MAX) <= 0) {
        return millis;
      }
    } catch (DateTimeException ignored) {
      // Reported below.
    }
    throw DURATION.invalid(text);
  }

  /**
   * Parses a size such as {@code 64KB}, {@code 512 mb}, {@code 1.5GiB} or {@code 1TB 512GB}. 1KB is
   * 1024 bytes.
   */
  public static long bytes(String text) {
    return sum(SIZE, text).longValue();
  }

  private static long unitBytes(String unit) {
    return unit.matches("b|[kmgt]i?b?") ? 1L << (10 * "bkmgt".indexOf(unit.charAt(0))) : 0;
  }

  /**
   * Parses an integer such as {@code 10000} or {@code 10_000}. Also accepts the forms that template
   * engines produce, such as {@code 1e+04} and {@code 5.0}.
   */
  public static long wholeNumber(String text) {
    String digits = text.strip().replaceAll("(?<=[0-9])_(?=[0-9])", "");
    if (digits.matches("[-+\u2212]?[0-9]{1,3}([.,][0-9]{3}){1,9}")) {
      String plain = digits.replaceAll("[.,]", "");
      throw new IllegalArgumentException(
          "'" + text + "' is ambiguous: write " + plain + " if that is what you mean");
    }
    try {
      if (digits.length() <= 30 && digits.matches("[-+\u2212]?[0-9.]+([eE][-+]?[0-9]{1,2})?")) {
        return new BigDecimal(digits.replace('\u2212', '-')).longValueExact();
      }
    } catch (ArithmeticException | NumberFormatException ignored) {
      // Reported below.
    }
    throw new IllegalArgumentException("'" + text + "' is not a whole number");
  }

  /**
   * Parses {@code true}, {@code yes} or {@code on} as true, and {@code false}, {@code no} or {@code
   * off} as false.
   */
  public static boolean bool(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw new IllegalArgumentException("'" + text + "' is neither true nor false");
    };
  }

  /**
   * Returns the value of the keyword that matches the text, ignoring case and separators: {@code
   * Active_Passive} matches {@code active-passive}.
   */
  public static <E> E choice(String text, Map<String, E> words) {
    return Spelling.find(text.strip(), words.keySet())
        .map(words::get)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'" + text + "' is not one of " + String.join(", ", words.keySet())));
  }

  /** Describes a number such as 30.000, which means 30 in some countries and 30000 in others. */
  private static String groupingProblem(String text, String number, String unit) {
    String decimal =
        number.endsWith("0")
            ? new BigDecimal(number).stripTrailingZeros().toPlainString()
            : number + "0";
    return "'%s' is ambiguous: write %s%s or %s%s"
        .formatted(text, number.replace(".", ""), unit, decimal, unit);
  }
}
