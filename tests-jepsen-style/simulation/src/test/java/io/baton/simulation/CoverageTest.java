package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import io.baton.coordinator.state.model.FailoverRule;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every coverage case occurs, because an invariant that is never exercised proves
 * nothing.
 */
@Tag("long")
final class CoverageTest {
  private static final Supplier<Coverage> EVERY_MODE = Suppliers.memoize(CoverageTest::everyMode);
  private static final Supplier<Coverage> REPLICATION =
      Suppliers.memoize(CoverageTest::replication);
  private static final Supplier<Coverage> ZONES = Suppliers.memoize(CoverageTest::zones);

  @Test
  void everyCoverageCaseOccurs() {
    Coverage coverage = new Coverage();
    for (long seed : stormySeeds()) {
      coverage.add(Simulation.run(Scenario.STORMY, seed, SimulationTrace.OFF).coverage());
    }
    for (long seed = 1; seed <= 5; seed++) {
      coverage.add(Simulation.run(Scenario.AGENTS_WELL, seed, SimulationTrace.OFF).coverage());
      coverage.add(Simulation.run(Scenario.AGENTS_UNHEARD, seed, SimulationTrace.OFF).coverage());
      coverage.add(Simulation.run(Scenario.BEYOND_DRIFT, seed, SimulationTrace.OFF).coverage());
    }
    for (long seed = 1; seed <= 3; seed++) {
      coverage.add(Simulation.run(Scenario.REJOIN, seed, SimulationTrace.OFF).coverage());
      coverage.add(Simulation.run(Scenario.JOBS, seed, SimulationTrace.OFF).coverage());
      coverage.add(Simulation.run(Scenario.LOCKS, seed, SimulationTrace.OFF).coverage());
    }
    for (long seed = 1; seed <= 20; seed++) {
      coverage.add(Simulation.run(Scenario.HANDOVERS, seed, SimulationTrace.OFF).coverage());
    }
    for (long seed = 1; seed <= 8; seed++) {
      coverage.add(
          Simulation.run(Scenario.EVERY_MODE.withWitnesses(), seed, SimulationTrace.OFF)
              .coverage());
    }
    coverage.add(EVERY_MODE.get());
    coverage.add(REPLICATION.get());
    coverage.add(ZONES.get());
    Set<CoverageCase> missing = EnumSet.allOf(CoverageCase.class);
    missing.removeIf(each -> coverage.count(each) > 0);

    assertThat(missing).as(coverage.toString()).isEmpty();
  }

  /**
   * Every rule in docs/reference/failover-rules.md must decide an outcome under faults. The rule
   * that counts leases in other groups is exempt because no member is in two groups here. The
   * disaster recovery rules are exempt because no majority loses its disks.
   */
  @Test
  void everyFailoverRuleDecidesAnOutcome() {
    Coverage coverage = new Coverage();
    coverage.add(EVERY_MODE.get());
    coverage.add(REPLICATION.get());
    coverage.add(ZONES.get());
    Set<FailoverRule> missing = EnumSet.allOf(FailoverRule.class);
    missing.removeIf(each -> each.isRetired() || coverage.count(each) > 0);
    missing.removeAll(
        Set.of(
            FailoverRule.FEWEST_LEASES,
            FailoverRule.RESTORED,
            FailoverRule.OLD_COPY,
            FailoverRule.DATA_UNVERIFIED));

    assertThat(missing).as(coverage.toString()).isEmpty();
  }

  private static Coverage replication() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 20; seed++) {
      coverage.add(Simulation.run(Scenario.REPLICATION, seed, SimulationTrace.OFF).coverage());
    }
    return coverage;
  }

  private static Coverage zones() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 4; seed++) {
      coverage.add(Simulation.run(Scenario.ZONES, seed, SimulationTrace.OFF).coverage());
      coverage.add(Simulation.run(Scenario.REPLICATED_ZONES, seed, SimulationTrace.OFF).coverage());
    }
    return coverage;
  }

  private static Coverage everyMode() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 16; seed++) {
      coverage.add(Simulation.run(Scenario.EVERY_MODE, seed, SimulationTrace.OFF).coverage());
    }
    for (long seed : rareSeeds()) {
      coverage.add(
          Simulation.run(Scenario.EVERY_MODE.withLevel(2), seed, SimulationTrace.OFF).coverage());
    }
    return coverage;
  }

  /**
   * Returns seeds that produce rare cases at feature level 2: two members active at once while
   * guarantee 1 does not apply, a group waiting for its turn to leave a drained host, a candidate
   * whose host has fewer active members, and a member that has failed more often than others.
   */
  private static long[] rareSeeds() {
    return new long[] {34, 110, 145, 148, 155};
  }

  private static long[] stormySeeds() {
    return LongStream.rangeClosed(1, 30).toArray();
  }

  @Test
  void casesThatNeverOccurredAreReportedAsZero() {
    assertThat(new Coverage().toString())
        .contains("        0  crash")
        .contains("ValidLeaseIsCovered" + System.lineSeparator())
        .contains("        0  expiry rejected because of a later renewal");
  }
}
