package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the simulation finds stale promotions. The decisions of feature level 3 are frozen,
 * so it must find them there even after a later level has fixed them.
 */
final class StalePromotionTest {
  /** With this seed, the first group is asynchronous, and its lease is the one that is revoked. */
  private static final long SEED = 5;

  /** The replicas fall behind, and one of them is promoted although the primary is still ready. */
  private static final String SCHEDULE =
      "10s stall-replica m3 for 12s; 10s stall-replica m4 for 12s; 10s stall-replica m5 for 12s;"
          + " 12s revoke";

  @Test
  void aStalePromotionAtLevel3IsFoundAndReportedWithItsSeed() {
    Simulation.RunResult result =
        Simulation.run(
            Scenario.REPLICATION.withLevel(3),
            SEED,
            FaultSchedule.parse(SCHEDULE),
            SimulationTrace.OFF);

    assertThat(result.coverage().knownViolations().verdict())
        .contains("1  STALE_PROMOTION, first in seed 5: BestCopyIsPromoted")
        .containsPattern("granted to m3 .* although m1 .* more acknowledged writes");
  }
}
