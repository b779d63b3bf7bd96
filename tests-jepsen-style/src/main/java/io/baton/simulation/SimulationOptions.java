package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line of {@code scripts/simulate}. Options that would have no effect are
 * rejected.
 *
 * @param seed the only seed to run or the first of several, or null to choose a new seed
 * @param schedule the fault schedule, or null to generate it from the seed
 * @param nanos the limit on real time when running several seeds, or null if none was given
 * @param hours the limit on simulated hours when running several seeds, or null if none was given
 */
record SimulationOptions(
    Scenario scenario,
    @Nullable Long seed,
    @Nullable FaultSchedule schedule,
    boolean trace,
    @Nullable Long nanos,
    @Nullable Double hours,
    int threads) {
  private static final int MAX_COUNT = 1_000;
  private static final List<String> OPTIONS_WITH_VALUE =
      List.of(
          "--minutes",
          "--seconds",
          "--hours",
          "--seed",
          "--schedule",
          "--threads",
          "--rounds",
          "--level");

  /** Returns whether a single seed is run, rather than consecutive seeds. */
  boolean one() {
    return seed != null && nanos == null && hours == null;
  }

  static SimulationOptions parse(String... args) {
    Map<String, String> given = new HashMap<>();
    Scenario scenario = null;
    for (int i = 0; i < args.length; i++) {
      String option = args[i];
      if (OPTIONS_WITH_VALUE.contains(option)) {
        if (i + 1 == args.length) {
          throw new IllegalArgumentException(option + " requires a value");
        }
        put(given, option, args[++i]);
      } else if (option.equals("--trace")) {
        put(given, option, "");
      } else if (scenario == null) {
        scenario = Scenario.of(option);
      } else {
        Scenario.of(option);
        throw new IllegalArgumentException(
            "only one scenario is allowed, but " + option + " was also given");
      }
    }
    Integer rounds = value(given, "--rounds", SimulationOptions::parseCount);
    Scenario chosen = scenario == null ? Scenario.STANDARD : scenario;
    Scenario limited = value(given, "--level", text -> chosen.withLevel(Integer.parseInt(text)));
    Scenario effective = limited == null ? chosen : limited;
    return of(rounds == null ? effective : effective.withRounds(rounds), given);
  }

  private static void put(Map<String, String> given, String option, String value) {
    if (given.put(option, value) != null) {
      throw new IllegalArgumentException(option + " was given twice");
    }
  }

  private static SimulationOptions of(Scenario scenario, Map<String, String> given) {
    rejectBoth(given, "--minutes", "--seconds");
    Long minutes = value(given, "--minutes", SimulationOptions::parsePositive);
    Long seconds = value(given, "--seconds", SimulationOptions::parsePositive);
    Long nanos =
        seconds != null
            ? Long.valueOf(TimeUnit.SECONDS.toNanos(seconds))
            : minutes != null ? Long.valueOf(TimeUnit.MINUTES.toNanos(minutes)) : null;
    Integer threads = value(given, "--threads", SimulationOptions::parseCount);
    SimulationOptions options =
        new SimulationOptions(
            scenario,
            value(given, "--seed", SimulationOptions::parseNonNegative),
            value(given, "--schedule", text -> FaultSchedule.parse(text).validate(scenario)),
            given.containsKey("--trace"),
            nanos,
            value(given, "--hours", SimulationOptions::hours),
            threads == null ? Runtime.getRuntime().availableProcessors() : threads);
    rejectIgnoredOptions(options, given);
    return options;
  }

  private static void rejectBoth(Map<String, String> given, String one, String other) {
    if (given.containsKey(one) && given.containsKey(other)) {
      throw new IllegalArgumentException(one + " and " + other + " cannot be combined");
    }
  }

  private static void rejectIgnoredOptions(SimulationOptions options, Map<String, String> given) {
    for (String single : List.of("--schedule", "--trace")) {
      if (given.containsKey(single) && !options.one()) {
        throw new IllegalArgumentException(
            single
                + " applies to a single seed: it requires --seed and cannot be combined with"
                + " --minutes, --seconds or --hours");
      }
    }
    if (given.containsKey("--threads") && options.one()) {
      throw new IllegalArgumentException("--threads has no effect when running a single seed");
    }
  }

  private static <T> @Nullable T value(
      Map<String, String> given, String option, Function<String, T> parser) {
    String text = given.get(option);
    if (text == null) {
      return null;
    }
    try {
      return parser.apply(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + " requires a number, but was '" + text + "'", e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  private static Long parseNonNegative(String text) {
    long number = Long.parseLong(text);
    if (number < 0) {
      throw new IllegalArgumentException("must not be negative, but was " + text);
    }
    return number;
  }

  private static Long parsePositive(String text) {
    long number = Long.parseLong(text);
    if (number <= 0) {
      throw new IllegalArgumentException("must be positive, but was " + text);
    }
    return number;
  }

  private static Integer parseCount(String text) {
    int number = Integer.parseInt(text);
    if (number < 1 || number > MAX_COUNT) {
      throw new IllegalArgumentException(
          "must be between 1 and " + MAX_COUNT + ", but was " + text);
    }
    return number;
  }

  private static Double hours(String text) {
    double number = Double.parseDouble(text);
    if (!(number > 0 && number < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("must be positive and finite, but was " + text);
    }
    return number;
  }
}
