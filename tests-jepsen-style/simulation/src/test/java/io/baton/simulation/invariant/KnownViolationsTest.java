package io.baton.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.Scenario;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.SimulationTrace;
import io.baton.simulation.invariant.replication.BestCopyIsPromoted;
import org.junit.jupiter.api.Test;

final class KnownViolationsTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.REPLICATION, 7, SimulationTrace.OFF);
  private final Invariant invariant = new BestCopyIsPromoted();

  @Test
  void aViolationThatIsNotKnownFailsTheRun() {
    invariant.recordViolation("unexplained", null, FeatureLevel.THIRD, cluster);

    assertThat(invariant.violation()).isEqualTo("unexplained");
    assertThat(cluster.coverage().knownViolations().verdict()).isEqualTo("no invariant violated");
  }

  @Test
  void aKnownViolationIsNotToleratedAtTheLatestLevel() {
    assertThat(KnownViolation.values()).noneMatch(each -> each.isToleratedAt(FeatureLevel.LATEST));
  }

  @Test
  void theTotalNamesTheLowestSeedInWhicheverOrderTheRunsEnd() {
    KnownViolations total = new KnownViolations();
    for (long seed : new long[] {9, 4, 6}) {
      KnownViolations run = new KnownViolations();
      run.record(KnownViolation.STALE_PROMOTION, seed, "first");
      run.record(KnownViolation.STALE_PROMOTION, seed, "second");
      total.add(run);
    }

    assertThat(total.verdict()).endsWith("6  STALE_PROMOTION, first in seed 4: first");
  }
}
