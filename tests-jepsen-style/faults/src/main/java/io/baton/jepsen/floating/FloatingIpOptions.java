package io.baton.jepsen.floating;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The arguments of {@code scripts/floating-ip}. {@code selected} names the faults or cases to run.
 */
record FloatingIpOptions(
    String trial, List<String> systems, List<String> selected, int count, int labs, long seed) {
  /** Parses {@code TRIAL [OPTION VALUE]...}, or throws {@link IllegalArgumentException}. */
  static FloatingIpOptions parse(List<String> arguments) {
    String trial = arguments.get(0);
    boolean faults = trial.equals("faults");
    Set<String> allowed =
        faults ? Set.of("-n", "--seed", "--system", "--labs", "--only") : Set.of("--only");
    Map<String, String> values = new HashMap<>();
    for (int i = 1; i < arguments.size(); i += 2) {
      String option = arguments.get(i);
      if (!allowed.contains(option)) {
        throw new IllegalArgumentException(trial + " has no option " + option);
      } else if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(option + " needs a value");
      }
      values.put(option, arguments.get(i + 1));
    }
    List<String> names =
        faults
            ? Stream.of(AddressFault.values()).map(AddressFault::id).toList()
            : CaseTrial.names();
    return new FloatingIpOptions(
        trial,
        select(values, "--system", List.of("baton", "keepalived")),
        select(values, "--only", names),
        (int) number(values, "-n", 200, 1, 10_000),
        (int) number(values, "--labs", 4, 1, 16),
        number(values, "--seed", System.currentTimeMillis(), 0, 999_999_999_999_999_999L));
  }

  private static List<String> select(
      Map<String, String> values, String option, List<String> known) {
    String value = values.getOrDefault(option, String.join(",", known));
    List<String> chosen = List.of(value.split(",", -1));
    if (!known.containsAll(chosen)) {
      throw new IllegalArgumentException(
          option + " accepts " + String.join(",", known) + ", but got " + value);
    }
    return known.stream().filter(chosen::contains).toList();
  }

  private static long number(
      Map<String, String> values, String option, long fallback, long min, long max) {
    String value = values.getOrDefault(option, Long.toString(fallback));
    long number = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          option + " needs a number from " + min + " to " + max + ", but got " + value);
    }
    return number;
  }
}
