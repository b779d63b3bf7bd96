package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;

/**
 * Checks that a copy with a lineage has everything with which that epoch's holder was promoted. A
 * copy that was rewound for a later primary is exempt, because the coordinators learn of that only
 * afterwards.
 */
public final class LineagesAreComplete extends Invariant {
  public void check(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      long lineage = ledger.lineageOf(each);
      if (each.rewoundFor() <= lineage && !each.log().contains(ledger.promotedWith(lineage))) {
        recordViolation(
            each
                + " has lineage "
                + lineage
                + ", which began with "
                + ledger.promotedWith(lineage));
      }
    }
  }
}
