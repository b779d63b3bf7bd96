package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The arguments of {@code scripts/database-faults}. */
record TrialOptions(
    String trial,
    Suite suite,
    List<String> systems,
    List<Configuration> configurations,
    List<Fault> faults,
    int repetitions,
    Duration length,
    long seed) {
  /** Parses {@code TRIAL [OPTION VALUE]...}, or throws {@link IllegalArgumentException}. */
  static TrialOptions parse(List<String> arguments) {
    String trial = arguments.get(0);
    Suite suite = Suite.of(trial);
    Set<String> allowed =
        switch (trial) {
          case "random" -> Set.of("--seed", "--configurations", "--minutes");
          case "stale-standby" -> Set.of("--seed");
          default -> Set.of("--seed", "--configurations", "--systems", "--faults", "--repetitions");
        };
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
    List<String> systems =
        allowed.contains("--systems") ? List.of(Suite.BATON, suite.other()) : List.of(Suite.BATON);
    return new TrialOptions(
        trial,
        suite,
        select(values, "--systems", systems, system -> system),
        select(values, "--configurations", suite.configurations(), Configuration::id),
        select(values, "--faults", suite.faults(), Fault::id),
        (int) number(values, "--repetitions", 5, 1, 1000),
        Duration.ofMinutes(number(values, "--minutes", 30, 1, 1000)),
        number(values, "--seed", System.currentTimeMillis(), 0, 999_999_999_999_999_999L));
  }

  private static <T> List<T> select(
      Map<String, String> values, String option, List<T> all, Function<T, String> id) {
    List<String> known = all.stream().map(id).toList();
    String value = values.getOrDefault(option, String.join(",", known));
    List<String> chosen = List.of(value.split(",", -1));
    if (!known.containsAll(chosen)) {
      throw new IllegalArgumentException(
          option + " accepts " + String.join(",", known) + ", but got " + value);
    }
    return all.stream().filter(item -> chosen.contains(id.apply(item))).toList();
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
