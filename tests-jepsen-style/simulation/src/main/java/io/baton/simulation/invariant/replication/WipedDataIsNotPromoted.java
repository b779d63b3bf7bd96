package io.baton.simulation.invariant.replication;

import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that the coordinators do not choose a wiped, rolled-back or forgotten copy while a known
 * copy exists, and that an agent does not promote data that was replaced between the choice and the
 * start of the promotion.
 */
public final class WipedDataIsNotPromoted extends Invariant {
  private final Set<String> chosenBefore = new HashSet<>();

  /**
   * Checks a grant.
   *
   * @param judged false if an operator has overridden the rules, or the data has been replaced
   *     since
   */
  public void onGranted(DataGrant grant, boolean judged, DataLedger ledger) {
    boolean wiped = chosenBefore.add(grant.record().dataId()) && grant.holder().isWiped();
    if (judged && (wiped || grant.chosen().lineage() == 0)) {
      for (SimDatabase other : ledger.databases()) {
        if (other != grant.holder()
            && ledger.lineageOf(other) != 0
            && grant.records().replica(other.member()).lineage() != 0) {
          recordViolation(
              grant + ", whose data is unknown, although " + other + " is a known copy");
        }
      }
    }
  }

  /** Checks a promotion that began while the database had the given data. */
  public void onPromoted(SimDatabase primary, String initialDataId, DataLedger ledger) {
    String chosen = ledger.chosenData(primary.primaryEpoch());
    if (!initialDataId.equals(chosen)) {
      recordViolation(primary + " was promoted, but was chosen with the data " + chosen);
    }
  }
}
