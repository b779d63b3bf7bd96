package io.baton.simulation.fault;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/** Parses faults in the format of {@link Fault#toString}, and rejects any other input. */
final class FaultParser {
  private static final Pattern SECONDS = Pattern.compile("\\d{1,6}(\\.\\d{1,3})?s");
  private static final Pattern COUNT = Pattern.compile("\\d{1,6}");

  /** A longer TTL would outlast the fault-free period at the end of a run. */
  private static final long MAX_TTL_MILLIS = 10_000;

  private static final long MIN_TTL_MILLIS = 1_000;

  private FaultParser() {}

  /** Parses a time followed by a fault, such as {@code 12.5s crash n1 for 3s}. */
  static FaultSchedule.TimedFault parse(String text) {
    List<String> words = List.of(text.trim().split("\\s+", -1));
    if (words.size() < 2) {
      throw parseError("expected a time and a fault, such as 14s switchover", text);
    }
    return new FaultSchedule.TimedFault(
        millis(words.get(0)), parse(words.subList(1, words.size()), text));
  }

  private static Fault parse(List<String> words, String text) {
    Fault.Kind kind = Fault.Kind.of(words.get(0));
    int targets = kind.targetType() == Fault.TargetType.NONE ? 0 : 1;
    String amountKeyword = kind.unit().keyword().trim();
    int amounts = amountKeyword.isEmpty() ? 0 : 2;
    boolean wellFormed =
        words.size() == 1 + targets + amounts
            && (amounts == 0 || words.get(words.size() - 2).equals(amountKeyword));
    if (!wellFormed) {
      throw parseError("expected " + syntax(kind, targets), text);
    }
    String target = targets == 0 ? "" : words.get(1);
    return new Fault(kind, target, amount(kind, words.get(words.size() - 1)));
  }

  /** Returns the syntax of a kind of fault, for error messages. */
  private static String syntax(Fault.Kind kind, int targets) {
    String value =
        switch (kind.unit()) {
          case NONE -> "";
          case MILLIS, TTL -> kind.unit().keyword() + "3s";
          case TIMES -> kind.unit().keyword() + "4";
        };
    return "'" + kind.keyword() + (targets == 0 ? "" : " TARGET") + value + "'";
  }

  private static long amount(Fault.Kind kind, String word) {
    long amount =
        switch (kind.unit()) {
          case NONE -> 0;
          case MILLIS, TTL -> millis(word);
          case TIMES -> count(word);
        };
    if (kind.unit() != Fault.Unit.NONE && amount == 0) {
      throw parseError(kind.keyword() + " requires a value greater than 0", word);
    }
    if (kind.unit() == Fault.Unit.TTL && (amount < MIN_TTL_MILLIS || amount > MAX_TTL_MILLIS)) {
      throw parseError("the TTL must be between 1s and 10s", word);
    }
    return amount;
  }

  private static long millis(String seconds) {
    if (!SECONDS.matcher(seconds).matches()) {
      throw parseError("expected a number of seconds, such as 12.5s", seconds);
    }
    return new BigDecimal(seconds.substring(0, seconds.length() - 1))
        .movePointRight(3)
        .longValueExact();
  }

  private static long count(String word) {
    if (!COUNT.matcher(word).matches()) {
      throw parseError("expected a number", word);
    }
    return Long.parseLong(word);
  }

  private static IllegalArgumentException parseError(String problem, String text) {
    return new IllegalArgumentException(problem + ": " + text);
  }
}
