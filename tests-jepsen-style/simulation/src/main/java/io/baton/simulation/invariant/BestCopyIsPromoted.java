package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.WriteLog;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that copies are ranked by lineage and then by offset, that there is no last resort, and
 * that a failover loses no more of the reported writes than {@code max-lag}.
 */
public final class BestCopyIsPromoted extends Invariant {
  private static final Comparator<Candidate> BY_POSITION =
      Comparator.comparingLong(Candidate::lineage).thenComparingLong(Candidate::position);

  public void onGranted(DataGrant grant, DataLedger ledger, SimulatedCluster cluster) {
    Candidate chosen = grant.chosen();
    if (chosen.rule() == FailoverRule.LEAST_BAD) {
      recordViolation(grant + " as a last resort");
    }
    if (chosen.rule() == FailoverRule.MOST_CAUGHT_UP) {
      // Some of these were not ranked, for example because their promotion had just failed.
      List<Candidate> outranked =
          grant.event().candidates().stream()
              .filter(
                  each ->
                      each.rule() == FailoverRule.NOT_FIRST
                          && BY_POSITION.compare(each, chosen) < 0)
              .toList();
      cluster.recordCase(
          CoverageCase.LINEAGE_DECIDED,
          outranked.stream().anyMatch(each -> each.position() > chosen.position()));
      if (outranked.isEmpty()) {
        recordViolation(grant + ", which outranks none of " + grant.event().candidates());
      }
    }
    long reported = ledger.records().lineages().latest().highestOffset();
    WriteLog known = ledger.acknowledged().prefix(reported);
    long lost = known.length() - known.commonPrefix(grant.holder().log()).length();
    long maxLag =
        Math.max(
            ledger.spec().preference().maxLag(), grant.group().info().spec().preference().maxLag());
    if (chosen.lineage() != 0 && lost > maxLag) {
      recordViolation(
          grant + ", which lacks " + lost + " reported writes, but max-lag is " + maxLag);
    }
  }
}
