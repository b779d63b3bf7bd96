package io.baton.simulation.replication;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.replication.BestCopyIsPromoted;
import io.baton.simulation.invariant.replication.DiscardedWritesAreReported;
import io.baton.simulation.invariant.replication.HandoversLoseNoWrites;
import io.baton.simulation.invariant.replication.InSyncLimitsHold;
import io.baton.simulation.invariant.replication.InSyncMembersHaveEveryWrite;
import io.baton.simulation.invariant.replication.LineagesAreComplete;
import io.baton.simulation.invariant.replication.OnePrimaryAcknowledges;
import io.baton.simulation.invariant.replication.OnlyTheHolderLeads;
import io.baton.simulation.invariant.replication.PositionsAreFresh;
import io.baton.simulation.invariant.replication.SynchronousWritesSurvive;
import io.baton.simulation.invariant.replication.WipedDataIsNotPromoted;
import io.baton.simulation.tracking.Vacancy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Keeps the ledger of each group with replication, and passes events to the data invariants. */
public final class ReplicationTracker {
  private final SimulatedCluster cluster;
  private final OnePrimaryAcknowledges onePrimary = new OnePrimaryAcknowledges();
  private final SynchronousWritesSurvive survival = new SynchronousWritesSurvive();
  private final InSyncMembersHaveEveryWrite inSync = new InSyncMembersHaveEveryWrite();
  private final HandoversLoseNoWrites handovers = new HandoversLoseNoWrites();
  private final LineagesAreComplete lineages = new LineagesAreComplete();
  private final PositionsAreFresh freshness = new PositionsAreFresh();
  private final BestCopyIsPromoted ranking = new BestCopyIsPromoted();
  private final WipedDataIsNotPromoted wipes = new WipedDataIsNotPromoted();
  private final OnlyTheHolderLeads authority = new OnlyTheHolderLeads();
  private final InSyncLimitsHold limits = new InSyncLimitsHold();
  private final DiscardedWritesAreReported discards = new DiscardedWritesAreReported();
  private final SuccessionFaults faults;
  private final Map<String, DataLedger> ledgers = new TreeMap<>();
  private final Map<String, Vacancy> vacancies = new HashMap<>();
  private final Map<String, String> lossAcceptedFor = new HashMap<>();
  private final Map<String, Long> freeSince = new HashMap<>();
  private final Map<Long, Long> acknowledgedAt = new HashMap<>();

  ReplicationTracker(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.faults = new SuccessionFaults(cluster);
  }

  public List<Invariant> invariants() {
    return List.of(
        onePrimary,
        survival,
        inSync,
        handovers,
        lineages,
        freshness,
        wipes,
        ranking,
        authority,
        limits,
        discards);
  }

  void addGroup(String group, List<SimDatabase> databases) {
    ledgers.put(group, new DataLedger(group, databases));
    vacancies.put(group, new Vacancy(cluster.observer().roster()));
  }

  DataLedger ledger(String group) {
    return Objects.requireNonNull(ledgers.get(group));
  }

  private Vacancy vacancy(String group) {
    return Objects.requireNonNull(vacancies.get(group));
  }

  /** Handles a history event, given the state after its round. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    Group group = state.group(event.group());
    ReplicatedData records = group == null ? null : group.replication();
    if (group == null || records == null) {
      return;
    }
    faults.onEvent(event, ledger(event.group()));
    authority.onEvent(event);
    handovers.onEvent(event, ledger(event.group()), cluster);
    switch (event.type()) {
      case LEASE_GRANTED -> onGranted(event, group, records);
      case LEASE_STARTED ->
          ledger(event.group())
              .onServed(event.epoch(), ledger(event.group()).promotedWith(event.epoch()));
      case REPLICA_FORGOTTEN -> lineages.onForgotten(event.member());
      case LEASE_ENDED -> freeSince.put(event.group(), cluster.scheduler().now());
      case DATA_LOSS_ACCEPTED -> lossAcceptedFor.put(event.group(), event.member());
      case CATCH_UP_TIMED_OUT -> cluster.recordCase(CoverageCase.CATCH_UP_TIMED_OUT);
      case IN_SYNC_CHANGED -> {
        cluster.recordCase(
            CoverageCase.STANDBY_ADDED, !event.details().getOrDefault("added", "").isEmpty());
        cluster.recordCase(
            CoverageCase.STANDBY_REMOVED, !event.details().getOrDefault("removed", "").isEmpty());
      }
      default -> {}
    }
    vacancy(event.group()).onEvent(event, ledger(event.group()));
  }

  private void onGranted(HistoryEvent event, Group group, ReplicatedData records) {
    DataLedger ledger = ledger(event.group());
    DataGrant grant =
        new DataGrant(
            event,
            group,
            cluster.replication().database(event.member()),
            records.replica(event.member()),
            ledger.isSynchronous()
                && ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS,
            event.member().equals(lossAcceptedFor.remove(event.group())),
            cluster.scheduler().now() - freeSince.getOrDefault(event.group(), 0L));
    boolean judged = grant.isIntact() && !grant.lossAccepted();
    handovers.onGranted(grant, judged, ledger, cluster);
    wipes.onGranted(grant, judged, ledger);
    if (judged) {
      survival.onGranted(grant, ledger);
      freshness.onGranted(grant, vacancy(event.group()), ledger, cluster);
      ranking.onGranted(grant, vacancy(event.group()), ledger, cluster);
    }
    if (grant.isIntact()) {
      discards.onGranted(grant, ledger, cluster);
    }
    recordCases(grant, ledger);
    limits.onGranted(grant, ledger);
    ledger.unseen().onGranted(grant);
    ledger.onGranted(grant);
  }

  private void recordCases(DataGrant grant, DataLedger ledger) {
    ChangeCause cause = grant.event().cause();
    boolean loses = !grant.holder().log().contains(ledger.acknowledged());
    cluster.recordCase(
        ledger.databases().size() == 2
            ? CoverageCase.FAILOVER_OF_TWO
            : CoverageCase.FAILOVER_OF_THREE,
        grant.synchronous() && cause != null && cause.isFailure());
    cluster.recordCase(CoverageCase.LOSS_ACCEPTED, loses && grant.lossAccepted());
    cluster.recordCase(
        CoverageCase.ASYNCHRONOUS_LOSS, loses && !grant.lossAccepted() && !grant.synchronous());
    cluster.recordCase(
        CoverageCase.WIPED_PASSED_OVER,
        ledger.databases().stream().anyMatch(each -> each != grant.holder() && each.isWiped()));
    cluster.recordCase(CoverageCase.CHOSEN_EARLY, grant.isBefore(GroupSetting.POSITION_WAIT));
  }

  /** Handles a round that has been applied for the first time, after its events. */
  public void onStateChanged(ClusterState state) {
    ledgers.forEach((name, ledger) -> {
      Group group = state.group(name);
      if (group != null) {
        ledger.onCommitted(group.info().spec(), Objects.requireNonNull(group.replication()));
        limits.onCommitted(ledger, cluster);
        checkCopies(ledger);
      }
    });
  }

  /** Returns when the primary of an epoch last acknowledged a write, or 0 if it never has. */
  public long acknowledgedAt(long epoch) {
    return acknowledgedAt.getOrDefault(epoch, 0L);
  }

  private void checkCopies(DataLedger ledger) {
    inSync.check(ledger);
    lineages.check(ledger);
  }

  // ------------------------------------------------------------------ the databases

  void onAcknowledged(SimDatabase primary, WriteLog writes) {
    DataLedger ledger = ledger(primary.membership().group());
    if (ledger.isBinding(primary)) {
      onePrimary.onAcknowledged(primary, writes, ledger);
    }
    limits.onAcknowledged(primary, writes, ledger, cluster);
    ledger.onAcknowledged(primary, writes);
    acknowledgedAt.put(primary.primaryEpoch(), cluster.scheduler().now());
    inSync.check(ledger);
  }

  void onPromoted(SimDatabase primary, String initialDataId) {
    DataLedger ledger = ledger(primary.membership().group());
    ledger.onPromoted(primary);
    cluster.recordCase(
        CoverageCase.PROMOTED_DETACHED, primary.isDetachedFor(primary.primaryEpoch()));
    wipes.onPromoted(primary, initialDataId, ledger);
    cluster.recordCase(
        CoverageCase.TWO_PRIMARIES,
        ledger.isSynchronous()
            && ledger.databases().stream().filter(SimDatabase::isPrimary).count() > 1);
  }

  void onWritten(SimDatabase primary) {
    ledger(primary.membership().group()).onServed(primary.primaryEpoch(), primary.log());
  }

  void onDetached(SimDatabase database, long epoch) {
    authority.onDetached(database, epoch);
  }

  void onFollow(SimDatabase replica, long epoch, boolean detaches) {
    authority.onFollow(replica, epoch, detaches);
  }

  void onFollowed(SimDatabase replica, SimDatabase primary) {
    faults.onFollowed(replica, primary);
  }

  void onRewound(SimDatabase replica) {
    checkCopies(ledger(replica.membership().group()));
  }

  void beforeWipe(SimDatabase database) {
    cluster.recordCase(
        CoverageCase.IN_SYNC_WIPED, ledger(database.membership().group()).isInSync(database));
  }
}
