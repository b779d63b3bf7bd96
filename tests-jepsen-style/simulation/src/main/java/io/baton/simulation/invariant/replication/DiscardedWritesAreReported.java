package io.baton.simulation.invariant.replication;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;

/**
 * Checks the detail {@code discarded} of a grant. It covers the acknowledged writes that the last
 * primary has reported and the new holder lacks. For a follower of that primary, it is no more than
 * what the follower lacks of the primary's whole log.
 */
public final class DiscardedWritesAreReported extends Invariant {
  public void onGranted(DataGrant grant, DataLedger ledger, SimulatedCluster cluster) {
    String detail = grant.event().details().getOrDefault("discarded", "");
    if (detail.equals("unknown")) {
      return;
    }
    long discarded = detail.isEmpty() ? 0 : Long.parseLong(detail);
    long least = grant.holder().log().countLacking(ledger.reported());
    cluster.recordCase(CoverageCase.DISCARD_REPORTED, least > 0);
    if (discarded < least) {
      recordViolation(
          "%s with discarded=%d, but it lacks %d reported writes"
              .formatted(grant, discarded, least));
    }
    long most =
        grant.holder().log().prefix(grant.chosen().position()).countLacking(ledger.written());
    // Until a holder has started, the coordinators may not know that it has served.
    boolean follows =
        grant.chosen().lineage() == ledger.servingEpoch()
            && !ledger.records().lineages().get(ledger.servingEpoch()).unstarted()
            && !ledger.unseen().hidesLoss(grant, ledger.servingEpoch());
    if (follows && discarded > most) {
      recordViolation(
          "%s with discarded=%d, but it lacks only %d writes".formatted(grant, discarded, most));
    }
  }
}
