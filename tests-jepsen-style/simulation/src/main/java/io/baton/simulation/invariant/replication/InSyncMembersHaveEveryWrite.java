package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;

/** Checks that every copy in the committed in-sync set has every acknowledged write. */
public final class InSyncMembersHaveEveryWrite extends Invariant {
  public void check(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      if (ledger.isInSync(each) && !each.log().contains(ledger.acknowledged())) {
        recordViolation(
            each
                + " is in "
                + ledger.records().inSync()
                + ", but "
                + ledger.acknowledged()
                + " were acknowledged");
      }
    }
  }
}
