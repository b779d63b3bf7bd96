package io.baton.simulation.invariant.replication;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.WriteLog;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.testing.checks.KeepsWrites;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that the successor in a planned move has every write that the former holder acknowledged,
 * for as long as that member and its data are present. If the holder resigned or is gone, but has
 * reported its final offset, this applies until {@code catch-up-deadline}, unless every copy with
 * those writes has been wiped.
 */
public final class HandoversLoseNoWrites extends Invariant {
  /** A lease that ended on purpose, and whose successor has not started. */
  private record Stop(long epoch, SimDatabase holder, boolean planned, boolean hasFinalOffset) {}

  private final Map<Long, ChangeCause> leavingCauses = new HashMap<>();
  private final Map<String, Stop> stops = new HashMap<>();
  private final Set<String> present = new HashSet<>();

  public void onEvent(HistoryEvent event, DataLedger ledger, SimulatedCluster cluster) {
    switch (event.type()) {
      case MEMBER_JOINED -> present.add(event.member());
      case MEMBER_GONE -> present.remove(event.member());
      case LEASE_RELEASE_REQUESTED, LEASE_REVOKED ->
          leavingCauses.put(event.epoch(), Objects.requireNonNull(event.cause()));
      case LEASE_RELEASE_ABORTED -> leavingCauses.put(event.epoch(), ChangeCause.HANDOVER_ABORTED);
      case LEASE_ENDED -> onEnded(event, ledger, cluster);
      case LEASE_STARTED, LEASE_RESUMED, DATA_LOSS_ACCEPTED -> stops.remove(event.group());
      default -> {}
    }
  }

  private void onEnded(HistoryEvent event, DataLedger ledger, SimulatedCluster cluster) {
    ChangeCause cause = leavingCauses.remove(event.epoch());
    boolean stopped = event.cause() == ChangeCause.STOPPED;
    boolean planned =
        LeaseMoveClassifier.isPlanned(cause) || (cause == ChangeCause.HANDOVER_ABORTED && stopped);
    SimDatabase holder = cluster.replication().database(event.member());
    ReplicaReport report =
        cluster.observer().replicaReports().latest(event.group(), event.member());
    String dataId = report.hasData() ? report.dataId() : holder.dataId();
    boolean hasFinalOffset =
        stopped
            && report.finalEpoch() == event.epoch()
            && dataId.equals(ledger.chosenData(event.epoch()));
    Stop stop = new Stop(event.epoch(), holder, planned, hasFinalOffset);
    if (planned
        && ledger.records().lineages().latest().epoch() < event.epoch()
        && !ledger.hasServed(event.epoch())) {
      return; // The holder was never promoted, so the search for a successor continues.
    } else if (planned) {
      cluster.recordCase(CoverageCase.NO_FINAL_OFFSET, !hasFinalOffset);
      stops.put(event.group(), stop);
    } else if (hasFinalOffset && (cause == ChangeCause.RESIGNED || cause == ChangeCause.LEFT)) {
      stops.putIfAbsent(event.group(), stop);
    }
  }

  /**
   * Checks a grant.
   *
   * @param judged false if the holder's data has been replaced since it was chosen
   */
  public void onGranted(
      DataGrant grant, boolean judged, DataLedger ledger, SimulatedCluster cluster) {
    Stop stop = stops.get(grant.event().group());
    if (stop == null) {
      return;
    }
    boolean canReturn =
        stop.planned
            && present.contains(stop.holder.member())
            && ledger.hasChosenData(stop.holder, stop.epoch);
    // A holder that never served does not bring back writes that an earlier failover has lost.
    WriteLog had = ledger.acknowledgedBy(stop.epoch);
    WriteLog writes = ledger.hasServed(stop.epoch) ? had : had.commonPrefix(ledger.served());
    boolean canCatchUp =
        stop.hasFinalOffset
            && grant.isBefore(GroupSetting.CATCH_UP_DEADLINE)
            && ledger.databases().stream()
                .anyMatch(copy -> copy.log().contains(writes) && !isUnknownBackup(copy, ledger));
    boolean lossless = canReturn || canCatchUp;
    if (judged && lossless) {
      recordIfPresent(KeepsWrites.checkLoss(grant.copyAgainst(writes), 0));
    }
    cluster.recordCase(
        grant.holder() == stop.holder
            ? CoverageCase.RETURNED_TO_PRIMARY
            : CoverageCase.DATA_HANDED_OVER,
        lossless);
    // A grant under the rules for a failover ends the handover, even if its promotion fails.
    if (!lossless || ledger.isSynchronous() || !ledger.spec().equals(grant.group().info().spec())) {
      stops.remove(grant.event().group());
    }
  }

  /**
   * Returns whether the copy was wiped and has no lineage yet. A restored backup may contain the
   * writes, but the coordinators cannot know that.
   */
  private static boolean isUnknownBackup(SimDatabase copy, DataLedger ledger) {
    return copy.isWiped() && ledger.lineageOf(copy) == 0;
  }
}
