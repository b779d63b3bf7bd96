package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.tracking.Vacancy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a copy with a lineage has everything with which that epoch's holder was promoted. A
 * copy that was rewound for a later primary is exempt, because the coordinators learn of that only
 * afterwards.
 *
 * <p>Other invariants ignore a copy without a lineage, so this one also checks that a copy loses
 * its lineage only if it has lost writes or was forgotten.
 */
public final class LineagesAreComplete extends Invariant {
  /** The state of each copy when it last had a lineage. */
  private final Map<String, Vacancy.Copy> known = new HashMap<>();

  /** The members whose restored record may still describe their copy before a rollback. */
  private final Set<String> outdated = new HashSet<>();

  public void onForgotten(String member) {
    known.remove(member);
  }

  public void check(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      long lineage = ledger.lineageOf(each);
      checkKept(each, lineage, ledger);
      trackOutdatedRecord(each, ledger);
      if (each.rewoundFor() <= lineage
          && !outdated.contains(each.member())
          && !each.log().contains(ledger.promotedWith(lineage))) {
        recordViolation(
            each
                + " has lineage "
                + lineage
                + ", which began with "
                + ledger.promotedWith(lineage));
      }
    }
  }

  /**
   * A restored record can be older than a rollback that only the lost cluster had noticed. That
   * ends when an operator has chosen a primary, and the record claims no more than the copy has.
   */
  private void trackOutdatedRecord(SimDatabase copy, DataLedger ledger) {
    if (ledger.records().succession().unverified() && copy.rollbacks() > 0) {
      outdated.add(copy.member());
    } else if (ledger.records().replica(copy.member()).offset() <= copy.log().length()) {
      outdated.remove(copy.member());
    }
  }

  private void checkKept(SimDatabase copy, long lineage, DataLedger ledger) {
    Vacancy.Copy before = known.get(copy.member());
    if (copy.isWiped()
        || (lineage != 0 && copy.rewoundFor() > lineage)
        || ledger.records().succession().unverified()) {
      known.remove(copy.member());
    } else if (lineage != 0) {
      known.put(
          copy.member(),
          new Vacancy.Copy(copy.dataId(), copy.rewoundFor(), copy.rollbacks(), copy.log()));
    } else if (before != null && before.survivesIn(copy)) {
      recordViolation(copy + " has lost its lineage, but none of its writes");
    }
  }
}
