package io.baton.simulation.invariant.replication;

import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.tracking.ReplicaReports;
import io.baton.simulation.tracking.Vacancy;

/**
 * Checks that positions are compared as they were when the previous lease ended. The chosen
 * position covers what the copy really had then, and no copy is promoted within {@code
 * position-wait} while an available one that had more acknowledged writes has yet to report them.
 * {@link BestCopyIsPromoted} takes over once it has.
 */
public final class PositionsAreFresh extends Invariant {
  public void onGranted(
      DataGrant grant, Vacancy vacancy, DataLedger ledger, SimulatedCluster cluster) {
    Vacancy.Copy before = vacancy.atLeaseEnd(grant.holder());
    long position = grant.chosen().position();
    if (before != null && before.survivesIn(grant.holder()) && position < before.log().length()) {
      recordViolation(
          "%s at position %d, but it had %s when the previous lease ended"
              .formatted(grant, position, before.log()));
    }
    if (grant.isBefore(GroupSetting.POSITION_WAIT)
        && ledger.spec().equals(grant.group().info().spec())) {
      for (SimDatabase other : vacancy.rivals(grant, ledger)) {
        checkAwaited(grant, other, vacancy, ledger, cluster);
      }
    }
  }

  private void checkAwaited(
      DataGrant grant,
      SimDatabase other,
      Vacancy vacancy,
      DataLedger ledger,
      SimulatedCluster cluster) {
    Vacancy.Copy copy = vacancy.atLeaseEnd(other);
    ReplicaReports reports = cluster.observer().replicaReports();
    String group = grant.event().group();
    boolean passedOver =
        !vacancy.isFresh(reports.before(grant.event(), other.member()))
            && reports.latest(group, other.member()).hasData();
    if (copy != null
        && copy.survivesIn(other)
        && passedOver
        && Vacancy.discardedWrites(copy.log(), grant, ledger) > 0) {
      recordViolation(grant + " without regard to " + other.member() + ", which had " + copy.log());
    }
  }
}
