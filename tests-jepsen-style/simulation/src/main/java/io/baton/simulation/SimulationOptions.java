package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.single.SingleFaults;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/**
 * The parsed command line of {@code scripts/simulate}. Options that would have no effect are
 * rejected.
 *
 * @param scenarios returns the scenario of a seed
 * @param seed the only seed to run or the first of several, or null to choose a new seed
 * @param schedule the fault schedule, or null to generate it from the seed
 * @param nanos the limit on real time when running several seeds, or null if none was given
 * @param hours the limit on simulated hours when running several seeds, or null if none was given
 * @param untilBroken whether a run of several seeds stops at the first failure
 */
record SimulationOptions(
    LongFunction<Scenario> scenarios,
    @Nullable Long seed,
    @Nullable FaultSchedule schedule,
    boolean trace,
    @Nullable Long nanos,
    @Nullable Double hours,
    int threads,
    boolean untilBroken) {
  private static final int MAX_COUNT = 1_000;

  /** Returns the given schedule, or else the one that the seed generates. */
  FaultSchedule scheduleOf(Scenario scenario, long runSeed) {
    return schedule != null
        ? schedule
        : FaultSchedule.generate(scenario, runSeed, Simulation.RUN_MILLIS);
  }

  /** Returns whether a single seed is run, rather than consecutive seeds. */
  boolean one() {
    return seed != null && nanos == null && hours == null;
  }

  /**
   * Parses the command line.
   *
   * @throws CommandLine.ParameterException if an option is repeated or its value is malformed
   * @throws IllegalArgumentException if an option is unknown, out of range or has no effect
   */
  static SimulationOptions parse(String... args) {
    Arguments given = new Arguments();
    new CommandLine(given).setSeparator(" ").setExpandAtFiles(false).parseArgs(args);
    given.checkRanges();
    require(
        given.singleFault == null || given.schedule == null,
        "--single-fault and --schedule cannot be combined");
    LongFunction<Scenario> scenarios = given.scenarios();
    Scenario first = scenarios.apply(Objects.requireNonNullElse(given.seed, 0L));
    SimulationOptions options =
        new SimulationOptions(
            scenarios,
            given.seed,
            convert(
                "--schedule", given.schedule, text -> FaultSchedule.parse(text).validate(first)),
            given.trace,
            given.nanos(),
            given.hours,
            given.threads == null ? Runtime.getRuntime().availableProcessors() : given.threads,
            given.untilBroken);
    require(
        options.one() || given.schedule == null || given.hasFixedFeatures(),
        "--schedule needs a scenario, --only or a single seed, because each seed draws its features");
    require(
        options.one() || !given.trace,
        "--trace applies to a single seed: it requires --seed and cannot be combined with"
            + " --minutes, --seconds or --hours");
    require(
        !options.one() || given.threads == null,
        "--threads has no effect when running a single seed");
    require(
        !options.one() || !given.untilBroken,
        "--until-broken has no effect when running a single seed");
    return options;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Converts an option's value, if there is one, and adds the option's name to any error. */
  private static <V, T> @Nullable T convert(
      String option, @Nullable V value, Function<V, T> converter) {
    try {
      return value == null ? null : converter.apply(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  /** The arguments as picocli reads them. A field is null if its option was not given. */
  static final class Arguments {
    @Option(names = "--minutes")
    @Nullable Long minutes;

    @Option(names = "--seconds")
    @Nullable Long seconds;

    @Option(names = "--hours")
    @Nullable Double hours;

    @Option(names = "--seed")
    @Nullable Long seed;

    @Option(names = "--schedule")
    @Nullable String schedule;

    @Option(names = "--threads")
    @Nullable Integer threads;

    @Option(names = "--rounds")
    @Nullable Integer rounds;

    @Option(names = "--single-fault")
    @Nullable String singleFault;

    @Option(names = "--until-broken")
    boolean untilBroken;

    @Option(names = "--trace")
    boolean trace;

    @Option(names = "--witnesses")
    boolean witnesses;

    @Option(names = "--with", split = ",")
    List<String> with = new ArrayList<>();

    @Option(names = "--without", split = ",")
    List<String> without = new ArrayList<>();

    @Option(names = "--only", split = ",")
    List<String> only = new ArrayList<>();

    /** All other arguments. Each must be the option of a {@link Scenario}. */
    @Unmatched List<String> others = new ArrayList<>();

    void checkRanges() {
      require(minutes == null || seconds == null, "--minutes and --seconds cannot be combined");
      require(minutes == null || minutes > 0, "--minutes: must be positive, but was " + minutes);
      require(seconds == null || seconds > 0, "--seconds: must be positive, but was " + seconds);
      require(
          hours == null || (hours > 0 && Double.isFinite(hours)),
          "--hours: must be positive and finite, but was " + hours);
      require(seed == null || seed >= 0, "--seed: must not be negative, but was " + seed);
      checkCount("--threads", threads);
      checkCount("--rounds", rounds);
    }

    private static void checkCount(String option, @Nullable Integer count) {
      require(
          count == null || (count >= 1 && count <= MAX_COUNT),
          option + ": must be between 1 and " + MAX_COUNT + ", but was " + count);
    }

    boolean hasFixedFeatures() {
      return !others.isEmpty() || !only.isEmpty();
    }

    LongFunction<Scenario> scenarios() {
      List<Scenario> named = others.stream().map(Scenario::of).toList();
      if (named.size() > 1) {
        throw new IllegalArgumentException(
            "only one scenario is allowed, but " + others.get(1) + " was also given");
      }
      int maxRounds = Objects.requireNonNullElse(rounds, 0);
      if (!only.isEmpty()) {
        require(
            named.isEmpty()
                && with.isEmpty()
                && without.isEmpty()
                && !witnesses
                && singleFault == null,
            "--only cannot be combined with a scenario or with other features");
        Scenario exact = Scenario.mixed(features(only)).withRounds(maxRounds);
        return each -> exact;
      } else if (singleFault != null) {
        require(
            named.isEmpty() && with.isEmpty() && without.isEmpty() && !witnesses,
            "--single-fault cannot be combined with a scenario or with features");
        List<Scenario> cases =
            SingleFaults.select(singleFault).stream()
                .map(fault -> Scenario.of(fault).withRounds(maxRounds))
                .toList();
        return each -> cases.get(Math.floorMod(each, cases.size()));
      } else if (named.isEmpty()) {
        Set<Feature> required = features(with);
        if (witnesses) {
          required.add(Feature.WITNESSES);
        }
        FeatureMix mix = new FeatureMix(required, features(without));
        return each -> mix.draw(each).withRounds(maxRounds);
      }
      require(
          with.isEmpty() && without.isEmpty(),
          "--with and --without cannot be combined with " + others.get(0));
      Scenario chosen = witnesses ? named.get(0).withWitnesses() : named.get(0);
      return each -> chosen.withRounds(maxRounds);
    }

    private static Set<Feature> features(List<String> keywords) {
      return new HashSet<>(keywords.stream().map(Feature::of).toList());
    }

    @Nullable Long nanos() {
      if (seconds != null) {
        return TimeUnit.SECONDS.toNanos(seconds);
      }
      return minutes == null ? null : TimeUnit.MINUTES.toNanos(minutes);
    }
  }
}
