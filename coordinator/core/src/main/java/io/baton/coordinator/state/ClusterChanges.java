package io.baton.coordinator.state;

import io.baton.coordinator.state.lock.LockChanges;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.replica.ReplicationChanges;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.function.Predicate;

/**
 * Applies {@link ClusterEvent}s to the state. An event that can affect every group marks all groups
 * as <em>unsettled</em>, which means that their grants and lease moves are evaluated again in this
 * round.
 */
final class ClusterChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final LockChanges locks;
  private final ReleaseChanges releases;
  private final ReplicationChanges replication;
  private final LifetimeChanges lifetimes;

  ClusterChanges(
      ClusterState state,
      RoundChanges changes,
      LockChanges locks,
      ReleaseChanges releases,
      ReplicationChanges replication,
      LifetimeChanges lifetimes) {
    this.state = state;
    this.changes = changes;
    this.locks = locks;
    this.releases = releases;
    this.replication = replication;
    this.lifetimes = lifetimes;
  }

  void apply(ClusterEvent event) {
    switch (event) {
      case ClusterEvent.ClusterBootstrapped e -> clusterBootstrapped(e);
      case ClusterEvent.CoordinatorRegistered e -> coordinatorRegistered(e);
      case ClusterEvent.CoordinatorRetired e -> coordinatorRetired(e);
      case ClusterEvent.LeaderSuspectedItself e -> leaderSuspectedItself(e);
      case ClusterEvent.ClusterPaused e -> clusterPaused(e);
      case ClusterEvent.ClusterResumed _ -> clusterResumed();
      case ClusterEvent.HostDrained e -> hostDrained(e);
      case ClusterEvent.HostUndrained e -> hostUndrained(e);
      case ClusterEvent.ZoneDrained e -> zoneDrained(e);
      case ClusterEvent.ZoneUndrained e -> zoneUndrained(e);
      case ClusterEvent.HistoryForgotten e -> changes.discardPage(e.group(), e.pageRevision());
      case ClusterEvent.ClusterRestored e -> clusterRestored(e);
      case ClusterEvent.RestoreWaitShortened _ -> restoreWaitShortened();
      case ClusterEvent.RollbackDetected e -> rollbackDetected(e);
      case ClusterEvent.AccessChange e -> accessChanged(e);
      case ClusterEvent.LevelRaised e -> levelRaised(e);
      case ClusterEvent.RevisionSkipped _ -> {}
    }
  }

  private void clusterBootstrapped(ClusterEvent.ClusterBootstrapped event) {
    state.cluster(
        state
            .cluster()
            .bootstrapped(
                event.clusterId(),
                event.maxTtlMillis(),
                event.defaultTtlMillis(),
                event.firstRevision()));
  }

  private void coordinatorRegistered(ClusterEvent.CoordinatorRegistered event) {
    state.put(event.coordinator());
    changes.touch(event.coordinator().key());
  }

  private void coordinatorRetired(ClusterEvent.CoordinatorRetired event) {
    CoordinatorInfo known = state.coordinators().get(event.id());
    if (known != null) {
      state.put(known.retire());
      changes.touch(known.key());
    }
  }

  /**
   * Records the term in which the leader found so many sessions expiring at once that the fault was
   * probably its own.
   */
  private void leaderSuspectedItself(ClusterEvent.LeaderSuspectedItself event) {
    state.cluster(state.cluster().withSuspectedTerm(event.term()));
  }

  private void clusterPaused(ClusterEvent.ClusterPaused event) {
    state.cluster(state.cluster().pause(new PauseRecord(state.revision(), changes.actor())));
    changes.resetPauseTimer("", event.millis());
    state.groups().values().forEach(changes::markPauseChanged);
  }

  private void clusterResumed() {
    state.cluster(state.cluster().pause(null));
    state.groups().values().forEach(changes::markPauseChanged);
    changes.endDelay(PendingDelay.keyOf("", PendingDelay.Kind.PAUSE, 0));
    changes.unsettleAllGroups();
  }

  /** Records the drain, and removes the waiting lock claims of the drained members. */
  private void hostDrained(ClusterEvent.HostDrained event) {
    lifetimes.onDrained(Name.host(event.host()), event.millis());
    HostDrain drain =
        new HostDrain(
            event.host(), new DrainRecord(state.revision(), changes.actor()), event.parallel());
    state.put(drain);
    changes.touch(drain.key());
    state.groups().values().forEach(locks::endWaitingClaimsOfDrainedMembers);
    drainChanged(member -> member.site().host().equals(event.host()), true);
    changes.unsettleAllGroups();
  }

  private void hostUndrained(ClusterEvent.HostUndrained event) {
    lifetimes.endDrainTimer(Name.host(event.host()));
    state.removeHostDrain(event.host());
    changes.touch(HostDrain.keyOf(event.host()));
    drainChanged(member -> member.site().host().equals(event.host()), false);
    changes.unsettleAllGroups();
  }

  private void zoneDrained(ClusterEvent.ZoneDrained event) {
    lifetimes.onDrained(Name.zone(event.zone()), event.millis());
    ZoneDrain drain =
        new ZoneDrain(
            event.zone(), new DrainRecord(state.revision(), changes.actor()), event.parallel());
    state.put(drain);
    changes.touch(drain.key());
    state.groups().values().forEach(locks::endWaitingClaimsOfDrainedMembers);
    drainChanged(member -> member.site().zone().equals(event.zone()), true);
    changes.unsettleAllGroups();
  }

  private void zoneUndrained(ClusterEvent.ZoneUndrained event) {
    lifetimes.endDrainTimer(Name.zone(event.zone()));
    state.removeZoneDrain(event.zone());
    changes.touch(ZoneDrain.keyOf(event.zone()));
    drainChanged(member -> member.site().zone().equals(event.zone()), false);
    changes.unsettleAllGroups();
  }

  private void drainChanged(Predicate<Member> selected, boolean drained) {
    for (Group group : state.groups().values()) {
      releases.drainChanged(group, selected, drained);
    }
  }

  /**
   * Applies a restore. Earlier watches and retries are invalidated, because the changes that their
   * clients have seen may have been lost.
   */
  private void clusterRestored(ClusterEvent.ClusterRestored event) {
    ClusterInfo info = state.cluster();
    state.cluster(
        info.bootstrapped(
                event.clusterId(), info.maxTtlMillis(), info.defaultTtlMillis(), info.revision())
            .compactedAt(info.revision() - 1)
            .withResponseFloor(info.revision()));
    changes.startDelay("", PendingDelay.Kind.RESTORE, 0, event.holdMillis());
    if (info.has(ReplayRule.RESTORE_ADVANCES_LOCK_EPOCHS)) {
      state.locks().put(state.locks().epoch().restoredAt(changes.atMillis()));
      changes.touch(LockEpoch.KEY);
    }
  }

  /** Replaces the wait of all groups with one per restored group, and one for all later groups. */
  private void restoreWaitShortened() {
    changes.endDelay(StateRestorer.RESTORE_DELAY_KEY);
    changes.startDelay(
        "",
        PendingDelay.Kind.RESTORE,
        StateRestorer.NEW_GROUPS_DELAY,
        StateRestorer.holdMillis(state));
    for (Group group : state.groups().values()) {
      changes.startDelay(
          group.info().name(), PendingDelay.Kind.RESTORE, 0, StateRestorer.shortHoldMillis(group));
    }
  }

  /** Stops grants in the groups whose data was found to be rolled back. */
  private void rollbackDetected(ClusterEvent.RollbackDetected event) {
    for (String group : event.groups()) {
      changes.startDelay(group, PendingDelay.Kind.OLD_COPY, 0, PendingDelay.FOREVER_MILLIS);
      locks.dropWaiting(state.locks().claimsIn(group));
    }
  }

  private void accessChanged(ClusterEvent.AccessChange event) {
    AccessControl access = event.after(state.access());
    state.put(access);
    changes.touch(access.key());
  }

  private void levelRaised(ClusterEvent.LevelRaised event) {
    boolean wasDataFirst = state.cluster().has(ReplayRule.DATA_BEFORE_POLICY);
    boolean hadRecords = state.cluster().has(ReplayRule.TRACK_RECORDS);
    state.cluster(state.cluster().withFeatureLevel(event.level(), event.version()));
    if (!hadRecords && state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      state.groups().values().forEach(new Level6FailureChanges(state, changes)::convert);
    }
    if (!wasDataFirst && state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)) {
      replication.onDataPutFirst();
    }
    state.responses().sortAsRestored();
    if (state.cluster().has(ReplayRule.WORKING_SUCCESSORS)) {
      // Members with rollout IDs may already be due their trials.
      changes.unsettleAllGroups();
    }
    if (state.cluster().has(ReplayRule.GRACEFUL_RELEASES)) {
      // Agents learn from their assignments that the cluster now accepts graceful releases.
      for (Session session : state.sessions()) {
        session
            .memberships()
            .keySet()
            .forEach(group -> changes.markAssignmentChanged(session.id(), group));
      }
    }
  }
}
