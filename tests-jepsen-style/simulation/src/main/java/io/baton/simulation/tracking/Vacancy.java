package io.baton.simulation.tracking;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.WriteLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the slot of one group with replication from one holder to the next, and determines from
 * the model databases whether a grant passes over acknowledged writes.
 */
public final class Vacancy {
  /** The manual gives a member two attempts. */
  private static final int ATTEMPTS = 2;

  private final Roster roster;
  private final Map<String, Copy> atLeaseEnd = new HashMap<>();

  /** How often each member was granted the slot since a holder last started. */
  private final Map<String, Integer> grants = new HashMap<>();

  private long endRevision;

  /** A member's data at one moment. */
  public record Copy(String dataId, long rewoundFor, int rollbacks, WriteLog log) {
    /** Returns whether the database has been neither replaced, rewound nor rolled back since. */
    public boolean survivesIn(SimDatabase database) {
      return dataId.equals(database.dataId())
          && rewoundFor == database.rewoundFor()
          && rollbacks == database.rollbacks();
    }
  }

  public Vacancy(Roster roster) {
    this.roster = roster;
  }

  /** Records an event of the group. For a grant, call this after all queries about that grant. */
  public void onEvent(HistoryEvent event, DataLedger ledger) {
    switch (event.type()) {
      case LEASE_GRANTED -> grants.merge(event.member(), 1, Integer::sum);
      case LEASE_STARTED, LEASE_RESUMED -> grants.clear();
      case LEASE_ENDED -> onLeaseEnded(event, ledger);
      default -> {}
    }
  }

  private void onLeaseEnded(HistoryEvent event, DataLedger ledger) {
    endRevision = event.revision();
    for (SimDatabase each : ledger.databases()) {
      atLeaseEnd.put(
          each.member(), new Copy(each.dataId(), each.rewoundFor(), each.rollbacks(), each.log()));
    }
  }

  /** Returns the member's data at the end of the last lease, or null before the first one ends. */
  public @Nullable Copy atLeaseEnd(SimDatabase database) {
    return atLeaseEnd.get(database.member());
  }

  /** Returns whether the report responds to the request that followed the end of the last lease. */
  public boolean isFresh(ReplicaReport report) {
    return report.positionRequest() >= endRevision;
  }

  /**
   * Returns the other copies that could have been promoted instead. The manual excludes a member
   * that is not ready, is drained, must never be active, is not on the peer list, is in a zone that
   * needs an operator, has a copy without a lineage, or has used its attempts.
   */
  public List<SimDatabase> rivals(DataGrant grant, DataLedger ledger) {
    String group = grant.event().group();
    boolean anyZone = CrossZoneFailover.of(roster.spec(group)) == CrossZoneFailover.AUTOMATIC;
    String zone = grant.holder().agent().zone();
    return ledger.databases().stream()
        .filter(each -> each != grant.holder() && ledger.lineageOf(each) != 0)
        .filter(each -> roster.isEligible(group, each.member()))
        .filter(each -> grants.getOrDefault(each.member(), 0) < ATTEMPTS)
        .filter(each -> anyZone || (!zone.isEmpty() && zone.equals(each.agent().zone())))
        .toList();
  }

  /** Returns how many acknowledged writes a rival's log has that the new holder lacks. */
  public static long discardedWrites(WriteLog rival, DataGrant grant, DataLedger ledger) {
    WriteLog served = ledger.served();
    long kept = served.commonPrefix(grant.holder().log()).length();
    return Math.max(0, served.commonPrefix(rival).length() - kept);
  }
}
