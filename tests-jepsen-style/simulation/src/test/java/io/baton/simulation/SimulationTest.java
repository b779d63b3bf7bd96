package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.fault.Fault;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the same seeds in every gate: drawn features until each pair has met, and each named
 * scenario. The faults last a third of the usual time. {@link SimulationSoakTest} runs new seeds.
 */
@Tag(Tier.GATE)
@Tag(Area.SIMULATION)
final class SimulationTest {
  private static final long FAULT_MILLIS = Simulation.RUN_MILLIS / 3;

  /** The seeds up to this one always run. */
  private static final long FIXED_SEEDS = 16;

  /** The seeds up to this one run if they draw two features that have not met yet. */
  private static final long LAST_MIXED_SEED = 100;

  /** Up to this one, a seed has just two features that have not met, which is much quicker. */
  private static final long LAST_SEED = 400;

  @Test
  void invariantsHoldWhereverTwoFeaturesMeet() {
    Coverage total = new Coverage();
    Set<String> neverMet = pairs(List.of(Feature.values()));
    neverMet.removeAll(pairs(List.of(Feature.DISK_LOSS, Feature.FIVE_COORDINATORS)));
    for (long seed = 1; seed <= LAST_SEED; seed++) {
      boolean mixed = seed <= LAST_MIXED_SEED || neverMet.isEmpty();
      Scenario scenario = mixed ? FeatureMix.ANY.draw(seed) : withOnly(neverMet.iterator().next());
      if (seed > FIXED_SEEDS
          && Collections.disjoint(neverMet, pairs(List.copyOf(scenario.features())))) {
        continue;
      }
      Coverage run = run(scenario, seed);
      neverMet.removeAll(
          pairs(Arrays.stream(Feature.values()).filter(each -> tookEffect(each, run)).toList()));
      total.add(run);
    }
    System.out.print(total);

    assertThat(neverMet).isEmpty();
  }

  private static Scenario withOnly(String pair) {
    List<String> keywords = List.of(pair.split(",", -1));
    return Scenario.mixed(
        Arrays.stream(Feature.values())
            .filter(each -> keywords.contains(each.keyword()))
            .collect(Collectors.toSet()));
  }

  /** Returns whether a feature was not merely drawn, but left a trace in the run. */
  private static boolean tookEffect(Feature feature, Coverage run) {
    Enum<?> evidence =
        switch (feature) {
          case MODES -> Fault.Kind.CATCH_UP;
          case LOCKS -> CoverageCase.LOCK_HELD;
          case JOBS -> CoverageCase.JOB_STARTED;
          case HANDOVERS -> CoverageCase.RELEASE_REQUESTED;
          case REPLICATION -> HistoryEvent.Type.REPLICA_DATA_CHANGED;
          case ZONES -> HistoryEvent.Type.ZONE_DRAINED;
          case WITNESSES -> CoverageCase.CRASH_REPORTED;
          case DISK_LOSS -> CoverageCase.REJOINED;
          case MINIMAL_AGENTS -> CoverageCase.MINIMAL_AGENT;
          case RESTORES -> HistoryEvent.Type.CLUSTER_RESTORED;
          case BUSY_COORDINATORS -> Fault.Kind.OVERLOAD;
          case BROKEN_MEMBERS -> CoverageCase.BROKEN_START;
          case BAD_SLOTS -> Fault.Kind.DEPLOY;
          case SEVERAL_GROUPS -> CoverageCase.OUTLIVED_OTHER_GROUP;
          case GRAY_FAILURES -> CoverageCase.EXTENDED;
          case BLOCKED_PORTS -> Fault.Kind.BLOCK_PORT;
          case FIVE_COORDINATORS -> CoverageCase.ELECTED_AMONG_FIVE;
          case FAILING_WORK -> CoverageCase.FAILED_LATE;
          case OUTAGES -> CoverageCase.LEASE_RESUMED;
          case SUPERVISED -> CoverageCase.PROGRAM_STARTED;
        };
    return run.count(feature) > 0 && run.count(evidence) > 0;
  }

  private static Set<String> pairs(List<Feature> features) {
    Set<String> pairs = new TreeSet<>();
    for (int i = 0; i < features.size(); i++) {
      for (Feature earlier : features.subList(0, i)) {
        pairs.add(Feature.keywords(EnumSet.of(earlier, features.get(i))));
      }
    }
    return pairs;
  }

  static List<Scenario> named() {
    return Scenario.NAMED;
  }

  @ParameterizedTest
  @MethodSource("named")
  void invariantsHoldInEachNamedScenario(Scenario scenario) {
    assertThat(run(scenario, 1).faults()).isPositive();
  }

  @Test
  void onlyFencingHoldsIfClocksDriftBeyondTheBound() {
    List<CoverageCase> expected = List.of(CoverageCase.OVERLAP, CoverageCase.STALE_WRITE_REFUSED);
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 10 && !coverage.missing(expected).isEmpty(); seed++) {
      coverage.add(Simulation.run(Scenario.BEYOND_DRIFT, seed, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.missing(expected)).isEmpty();
  }

  @Test
  void onlyTheSameSeedAndThePrintedScheduleReproduceARun() {
    Scenario scenario = Scenario.mixed(EnumSet.allOf(Feature.class));
    FaultSchedule schedule = FaultSchedule.generate(scenario, 42, FAULT_MILLIS / 8);

    List<String> first = trace(scenario, 42, schedule);

    assertThat(trace(scenario, 42, FaultSchedule.parse(schedule.toString())))
        .isEqualTo(first)
        .isNotEmpty();
    assertThat(trace(scenario, 43, schedule)).isNotEqualTo(first);
  }

  private static List<String> trace(Scenario scenario, long seed, FaultSchedule schedule) {
    List<String> lines = new ArrayList<>();
    Simulation.run(
        scenario,
        seed,
        schedule,
        (at, source, message) -> lines.add(at + " " + source + " " + message));
    return lines;
  }

  private static Coverage run(Scenario scenario, long seed) {
    FaultSchedule schedule = FaultSchedule.generate(scenario, seed, FAULT_MILLIS);
    return Simulation.run(scenario, seed, schedule, SimulationTrace.OFF).coverage();
  }
}
