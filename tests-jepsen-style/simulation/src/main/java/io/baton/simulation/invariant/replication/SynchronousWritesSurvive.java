package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.testing.checks.KeepsWrites;

/** Checks that each new holder of a synchronous group has every acknowledged write. */
public final class SynchronousWritesSurvive extends Invariant {
  public void onGranted(DataGrant grant, DataLedger ledger) {
    if (grant.synchronous()) {
      recordIfPresent(KeepsWrites.checkLoss(grant.copyAgainst(ledger.acknowledged()), 0));
    }
  }
}
