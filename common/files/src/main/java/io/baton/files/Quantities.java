package io.baton.files;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations, sizes, numbers and keywords in human-friendly formats. Invalid or ambiguous
 * input causes an {@link IllegalArgumentException} with a one-line message that starts with the
 * quoted input.
 */
public final class Quantities {
  private static final String NUMBER = "[0-9]{1,15}(?:\\.[0-9]{1,20})?";
  private static final Pattern PART = Pattern.compile("(" + NUMBER + ")\\s*([a-z]+)[\\s,]*");
  private static final Pattern SIZE = Pattern.compile("(" + NUMBER + ")\\s*([kmgt]?)(?:i?b|i)?");
  private static final Pattern BARE = Pattern.compile(NUMBER);
  private static final Pattern COMMA = Pattern.compile("([0-9]++),([0-9]++)(.*)");
  private static final Pattern MONTHS = Pattern.compile("(" + NUMBER + ")\\s*M");

  /** A number whose point may separate thousands. Eighths, such as 1.125, are decimals. */
  private static final Pattern GROUPED =
      Pattern.compile("[1-9][0-9]{0,2}\\.(?!125|375|625|875)[0-9]{3}");

  private static final BigDecimal MAX_MILLIS = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private Quantities() {}

  /**
   * Parses a duration such as {@code 500ms}, {@code 5s}, {@code 1.5 h}, {@code 1m30s}, {@code 10
   * min} or {@code 0}.
   */
  public static Duration duration(String text) {
    return readDuration(text, Ambiguity.REJECT);
  }

  /** Like {@link #duration}, but lets the caller decide about ambiguous text. */
  public static Duration readDuration(String text, Ambiguity ambiguity) {
    String words = text.strip().toLowerCase(Locale.ROOT);
    if (words.matches("0+(\\.0+)?")) {
      return Duration.ZERO;
    }
    if (BARE.matcher(words).matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' has no unit: write " + words + "s or " + words + "ms");
    }
    rejectComma(text, words);
    if (words.startsWith("p")) {
      return parseIso(text);
    }
    BigDecimal millis = BigDecimal.ZERO;
    Matcher part = PART.matcher(words);
    int end = 0;
    BigDecimal previousUnit = MAX_MILLIS;
    Set<BigDecimal> units = new HashSet<>();
    // 500ms 2s may be a range or a list, but 30s1m can only be a sum.
    boolean separated = !words.matches("[0-9a-z.]*");
    boolean unordered = false;
    String problem = "";
    while (end < words.length()) {
      if (!part.region(end, words.length()).lookingAt()) {
        throw invalidDuration(text);
      }
      BigDecimal unit = unitMillis(text, part.group(2));
      unordered |= !units.add(unit) || (separated && unit.compareTo(previousUnit) > 0);
      // Three decimals are usual for seconds, and text() writes them.
      if (unit.longValue() != 1_000 && GROUPED.matcher(part.group(1)).matches()) {
        problem = groupingProblem(text, part.group(1), part.group(2));
      }
      previousUnit = unit;
      millis = millis.add(new BigDecimal(part.group(1)).multiply(unit));
      end = part.end();
    }
    if (end == 0) {
      throw invalidDuration(text);
    }
    Duration duration = ofMillis(text, millis);
    if (!problem.isEmpty()) {
      ambiguity.report(problem, "as " + text(duration));
    } else if (unordered) {
      ambiguity.reportSum(
          "'"
              + text
              + "' is more than one duration: write each unit once, largest first, as in 1m30s",
          "as " + text(duration));
    }
    return duration;
  }

  /**
   * Parses a {@link #duration} that can plausibly be months long, so that {@code 3M} is ambiguous.
   */
  public static Duration longDuration(String text) {
    return readLongDuration(text, Ambiguity.REJECT);
  }

  /** Like {@link #longDuration}, but lets the caller decide about ambiguous text. */
  public static Duration readLongDuration(String text, Ambiguity ambiguity) {
    Matcher months = MONTHS.matcher(text.strip());
    if (months.matches()) {
      ambiguity.report(
          "'"
              + text
              + "' could mean minutes or months: write "
              + months.group(1)
              + "m, or days as in 90d",
          "as " + months.group(1) + "m");
    }
    return readDuration(text, ambiguity);
  }

  private static Duration ofMillis(String text, BigDecimal millis) {
    if (millis.compareTo(MAX_MILLIS) > 0) {
      throw invalidDuration(text);
    }
    long rounded = millis.setScale(0, RoundingMode.HALF_UP).longValueExact();
    if (rounded == 0 && millis.signum() > 0) {
      throw new IllegalArgumentException("'" + text + "' is shorter than 1ms");
    }
    return Duration.ofMillis(rounded);
  }

  /**
   * Formats a duration so that {@link #duration} can parse it: {@code 500ms}, {@code 3.5s}, {@code
   * 1h}.
   */
  public static String text(Duration duration) {
    long millis = duration.toMillis();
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

  private static BigDecimal unitMillis(String text, String unit) {
    return BigDecimal.valueOf(
        switch (unit) {
          case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds" -> 1;
          case "s", "sec", "secs", "second", "seconds" -> 1_000;
          case "m", "min", "mins", "minute", "minutes" -> 60_000;
          case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
          case "d", "day", "days" -> 86_400_000;
          case "w", "week", "weeks" -> 604_800_000;
          default -> throw invalidDuration(text);
        });
  }

  private static Duration parseIso(String text) {
    try {
      Duration duration = Duration.parse(text.strip());
      if (!duration.isNegative()) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds());
        return ofMillis(
            text, seconds.add(BigDecimal.valueOf(duration.getNano(), 9)).movePointRight(3));
      }
    } catch (DateTimeException ignored) {
      // Reported below.
    }
    throw invalidDuration(text);
  }

  private static IllegalArgumentException invalidDuration(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not a duration: write 500ms, 3s, 1.5s, 5m or 1h");
  }

  /**
   * Parses a size such as {@code 64KB}, {@code 512 mb}, {@code 1.5GiB} or {@code 1TB 512GB}. 1KB is
   * 1024 bytes.
   */
  public static long bytes(String text) {
    return readBytes(text, Ambiguity.REJECT);
  }

  /** Like {@link #bytes}, but lets the caller decide about ambiguous text. */
  public static long readBytes(String text, Ambiguity ambiguity) {
    String words = text.strip().toLowerCase(Locale.ROOT);
    if (BARE.matcher(words).matches() && !words.matches("0+")) {
      throw new IllegalArgumentException(
          "'" + text + "' has no unit: write " + words + "MB or " + words + "GB");
    }
    rejectComma(text, words);
    BigDecimal bytes = BigDecimal.ZERO;
    int previousPower = Integer.MAX_VALUE;
    boolean unordered = false;
    String problem = "";
    for (String part : words.split("(?<=b) *+(?=[0-9.]++ *+[a-z])", -1)) {
      Matcher matcher = SIZE.matcher(part);
      if (!matcher.matches()) {
        throw invalidSize(text);
      }
      int power = "kmgt".indexOf(matcher.group(2)) + (matcher.group(2).isEmpty() ? 0 : 1);
      unordered |= power >= previousPower;
      if (power <= 2 && GROUPED.matcher(matcher.group(1)).matches()) {
        problem = groupingProblem(text, matcher.group(1), part.substring(matcher.end(1)).strip());
      }
      previousPower = power;
      bytes =
          bytes.add(
              new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(1L << (10 * power))));
    }
    if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw invalidSize(text);
    }
    if (!problem.isEmpty()) {
      ambiguity.report(problem, "as " + bytes.longValue() + " bytes");
    } else if (unordered) {
      ambiguity.reportSum(
          "'" + text + "' is not a size: write each unit once, largest first",
          "as " + bytes.longValue() + " bytes");
    }
    return bytes.longValue();
  }

  private static IllegalArgumentException invalidSize(String text) {
    return new IllegalArgumentException("'" + text + "' is not a size: write 64KB, 512MB or 2GB");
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
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'" + text + "' is not one of " + String.join(", ", words.keySet())));
  }

  /** Rejects a number with a comma, which is ambiguous: 1,500 could mean 1.5 or 1500. */
  private static void rejectComma(String text, String words) {
    Matcher comma = COMMA.matcher(words);
    if (comma.matches()) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' contains a comma: write "
              + comma.group(1)
              + "."
              + comma.group(2)
              + comma.group(3).strip()
              + " if that is what you mean");
    }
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
