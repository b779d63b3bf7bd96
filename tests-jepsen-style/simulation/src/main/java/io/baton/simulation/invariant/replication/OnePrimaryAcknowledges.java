package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.WriteLog;

/**
 * Checks that the acknowledged writes of a synchronous group form a single log. Once a successor
 * has been promoted, an old primary can at most send a late response for a write that the successor
 * has.
 */
public final class OnePrimaryAcknowledges extends Invariant {
  /** Checks an acknowledgement before it is entered in the ledger. */
  public void onAcknowledged(SimDatabase primary, WriteLog writes, DataLedger ledger) {
    if (!ledger.isSynchronous()) {
      return;
    }
    if (!writes.contains(ledger.acknowledged()) && !ledger.acknowledged().contains(writes)) {
      recordViolation(
          primary
              + " acknowledged "
              + writes
              + ", which conflict with the acknowledged "
              + ledger.acknowledged());
    }
    for (SimDatabase other : ledger.databases()) {
      if (other.primaryEpoch() > primary.primaryEpoch()
          && ledger.lineageOf(other) == other.primaryEpoch()
          && !other.log().contains(writes)) {
        recordViolation(primary + " acknowledged " + writes + " after the promotion of " + other);
      }
    }
  }
}
