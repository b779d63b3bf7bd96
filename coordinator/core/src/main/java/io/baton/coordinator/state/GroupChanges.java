package io.baton.coordinator.state;

import io.baton.coordinator.state.job.JobChanges;
import io.baton.coordinator.state.lock.LockChanges;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.HomeZones;
import io.baton.coordinator.state.replica.ReplicationChanges;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.List;

/** Applies {@link GroupEvent}s to the state. */
final class GroupChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final JobChanges jobs;
  private final LockChanges locks;
  private final ReleaseChanges releases;
  private final ReplicationChanges replication;

  GroupChanges(
      ClusterState state,
      RoundChanges changes,
      JobChanges jobs,
      LockChanges locks,
      ReleaseChanges releases,
      ReplicationChanges replication) {
    this.state = state;
    this.changes = changes;
    this.jobs = jobs;
    this.locks = locks;
    this.releases = releases;
    this.replication = replication;
  }

  void apply(GroupEvent event) {
    switch (event) {
      case GroupEvent.GroupCreated e -> groupCreated(e);
      case GroupEvent.GroupChanged e -> groupChanged(e);
      case GroupEvent.TtlSettled e -> ttlSettled(e);
      case GroupEvent.GroupDeleted e -> groupDeleted(e);
      case GroupEvent.GroupRemoved e -> groupRemoved(e);
      case GroupEvent.GroupPaused e -> groupPaused(e);
      case GroupEvent.GroupResumed e -> groupResumed(e);
      case GroupEvent.GroupFlapping e ->
          changes.updateOperatingState(e.group(), s -> s.withFlappingSince(state.revision()));
      case GroupEvent.GroupAcknowledged e -> groupAcknowledged(e);
      case GroupEvent.WaitPassed e -> waitPassed(e);
    }
  }

  private void groupCreated(GroupEvent.GroupCreated event) {
    long revision = state.revision();
    GroupInfo info =
        new GroupInfo(
            event.group(),
            event.spec(),
            revision,
            revision,
            false,
            List.of(),
            OperatingState.NORMAL,
            false);
    Group group = new Group(info);
    state.put(group);
    changes.touch(info.key());
    if (StateRestorer.isRolledBack(state, "")) {
      changes.startDelay(event.group(), PendingDelay.Kind.OLD_COPY, 0, PendingDelay.FOREVER_MILLIS);
    }
    addSlots(group);
    replication.onModeSet(group, ReplicationMode.NONE);
  }

  private void groupChanged(GroupEvent.GroupChanged event) {
    Group group = state.requireGroup(event.group());
    GroupSpec before = group.info().spec();
    group.info(group.info().withSpec(event.spec(), state.revision()));
    changes.touch(group.info().key());
    if (event.spec().failover().kind() != before.failover().kind()) {
      changes.clearWithheld(group, slot -> true);
    }
    shortenDelays(
        event.group(), PendingDelay.Kind.GATHER, GroupSetting.GATHER, before, event.spec());
    shortenDelays(
        event.group(), PendingDelay.Kind.RETURN, GroupSetting.RETURN_GRACE, before, event.spec());
    shortenDelays(
        event.group(),
        PendingDelay.Kind.POSITIONS,
        GroupSetting.POSITION_WAIT,
        before,
        event.spec());
    shortenDelays(
        event.group(),
        PendingDelay.Kind.CATCH_UP,
        GroupSetting.CATCH_UP_DEADLINE,
        before,
        event.spec());
    shortenDelays(
        event.group(), PendingDelay.Kind.ABSENCE, GroupSetting.RETAIN_ABSENT, before, event.spec());
    if (CrossZoneFailover.of(event.spec()) != CrossZoneFailover.of(before)) {
      for (Slot slot : List.copyOf(group.slots().values())) {
        changes.put(group, slot.withHome(HomeZones.afterSettingChange(group, slot)));
      }
    }
    releases.specChanged(group, before);
    replication.onModeSet(group, ReplicationMode.of(before));
    addSlots(group);
    dropFreeSlots(group);
    changes.unsettle(event.group());
    for (Member member : group.members().values()) {
      changes.markAssignmentChanged(member.session(), event.group());
    }
  }

  /**
   * Restarts the pending delays of the given kind with the new duration, if the spec has shortened
   * it.
   */
  private void shortenDelays(
      String group,
      PendingDelay.Kind kind,
      GroupSetting setting,
      GroupSpec before,
      GroupSpec after) {
    long millis = after.setting(setting);
    for (PendingDelay delay : state.pendingDelaysOf(group)) {
      if (delay.kind() == kind && millis < before.setting(setting)) {
        changes.endDelay(delay.key());
        if (millis > 0) {
          changes.startDelay(group, kind, delay.number(), millis);
        }
      }
    }
  }

  private void addSlots(Group group) {
    for (int index = 0; index < group.info().spec().slots(); index++) {
      if (!group.slots().containsKey(index)) {
        changes.put(group, Slot.fresh(group.info().name(), index));
      }
    }
  }

  /**
   * Removes the free slots that the spec no longer has. A slot that is still held is removed when
   * its lease ends.
   */
  private void dropFreeSlots(Group group) {
    for (Slot slot : List.copyOf(group.slots().values())) {
      if (slot.lease() == null && slot.index() >= group.info().spec().slots()) {
        changes.drop(group, slot);
        changes.endDelay(
            PendingDelay.keyOf(slot.group(), PendingDelay.Kind.SWITCHOVER, slot.index()));
      }
    }
  }

  private void ttlSettled(GroupEvent.TtlSettled event) {
    Group group = state.requireGroup(event.group());
    group.info(group.info().withoutHold(event.specRevision()));
    changes.touch(group.info().key());
  }

  private void groupDeleted(GroupEvent.GroupDeleted event) {
    Group group = state.requireGroup(event.group());
    group.info(group.info().delete());
    changes.touch(group.info().key());
    changes.unsettle(event.group());
  }

  private void groupRemoved(GroupEvent.GroupRemoved event) {
    Group group = state.requireGroup(event.group());
    locks.dropClaimsWithoutSession(event.group());
    jobs.removeAll(event.group());
    replication.remove(group);
    changes.touch(group.info().key());
    group.slots().values().forEach(s -> changes.touch(s.key()));
    group.formerMembers().forEach(m -> changes.touch(m.key()));
    state.pendingDelaysOf(event.group()).forEach(delay -> changes.endDelay(delay.key()));
    state.removeGroup(event.group());
    changes.evictRemovedGroupHistory();
    changes.recheckDrainOrder();
  }

  private void groupPaused(GroupEvent.GroupPaused event) {
    changes.updateOperatingState(
        event.group(), s -> s.pause(new PauseRecord(state.revision(), changes.actor())));
    changes.resetPauseTimer(event.group(), event.millis());
    changes.markPauseChanged(state.requireGroup(event.group()));
  }

  private void groupResumed(GroupEvent.GroupResumed event) {
    changes.updateOperatingState(event.group(), s -> s.pause(null));
    if (event.cause() == ChangeCause.REQUESTED) {
      changes.endRestoredClaim(event.group());
    }
    changes.markPauseChanged(state.requireGroup(event.group()));
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.PAUSE, 0));
  }

  private void groupAcknowledged(GroupEvent.GroupAcknowledged event) {
    Group group = state.requireGroup(event.group());
    if (StateRestorer.isRolledBack(state, event.group())) {
      replication.onRollbackAcknowledged(group);
    }
    for (long failover : group.info().operating().failovers()) {
      changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.FLAP, failover));
    }
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.OLD_COPY, 0));
    changes.endDelay(PendingDelay.keyOf("", PendingDelay.Kind.OLD_COPY, 0));
    changes.updateOperatingState(event.group(), OperatingState::acknowledge);
  }

  private void waitPassed(GroupEvent.WaitPassed event) {
    PendingDelay delay = event.passed();
    changes.endDelay(delay.key());
    if (DrainOrder.GRANT_DELAYS.contains(delay.kind())) {
      changes.recheckDrainOrder();
    }
    if (delay.kind() == PendingDelay.Kind.FLAP) {
      changes.updateOperatingState(delay.group(), s -> s.withoutBudgetEntry(delay.number()));
    }
    if (delay.kind() == PendingDelay.Kind.RETRY || delay.kind() == PendingDelay.Kind.PROOF) {
      new TrackRecordChanges(state, changes).onDelayElapsed(delay);
    }
    new Level6FailureChanges(state, changes).onDelayElapsed(delay);
    if (delay.kind() == PendingDelay.Kind.SLOT_RECOVERY) {
      new SlotFailureChanges(state, changes).onRecovered(delay.group(), (int) delay.number());
    }
    if (delay.kind() == PendingDelay.Kind.RESTORE && delay.group().isEmpty()) {
      changes.unsettleAllGroups();
      restartRestoredClaims();
    }
    changes.unsettle(delay.group());
  }

  /** Records the end of a restore's wait, before which no claim counts (protocol rule 34). */
  private void restartRestoredClaims() {
    for (PendingDelay delay : List.copyOf(state.pendingDelays())) {
      if (delay.kind() == PendingDelay.Kind.RESTORED_CLAIM) {
        changes.startDelay(delay.group(), delay.kind(), delay.number(), delay.millis());
      }
    }
  }
}
