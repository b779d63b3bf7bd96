package io.baton.coordinator.state;

import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;

/**
 * Applies {@link GroupEvent}s to the state.
 */
final class GroupChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final LockChanges locks;
  private final ReleaseChanges releases;

  GroupChanges(
      ClusterState state, RoundChanges changes, LockChanges locks, ReleaseChanges releases) {
    this.state = state;
    this.changes = changes;
    this.locks = locks;
    this.releases = releases;
  }

  void groupCreated(GroupEvent.GroupCreated event) {
    long revision = state.revision();
    GroupInfo info =
        new GroupInfo(
            event.group(),
            event.spec(),
            revision,
            revision,
            false,
            List.of(),
            OperatingState.NORMAL);
    Group group = new Group(info);
    state.put(group);
    changes.touch(info.key());
    if (StateRestorer.isOldCopy(state, "")) {
      changes.beginWait(event.group(), PendingDelay.Kind.OLD_COPY, 0, PendingDelay.FOR_EVER_MILLIS);
    }
    addSlots(group);
  }

  void groupChanged(GroupEvent.GroupChanged event) {
    Group group = state.groupThatExists(event.group());
    GroupSpec before = group.info().spec();
    group.info(group.info().withSpec(event.spec(), state.revision()));
    changes.touch(group.info().key());
    if (event.spec().failover().kind() != before.failover().kind()) {
      changes.forgetWithheld(group, slot -> true);
    }
    shortenWaits(
        event.group(), PendingDelay.Kind.GATHER, GroupSetting.GATHER, before, event.spec());
    shortenWaits(
        event.group(), PendingDelay.Kind.RETURN, GroupSetting.RETURN_GRACE, before, event.spec());
    releases.specChanged(group, before);
    addSlots(group);
    dropFreeSlots(group);
    changes.unsettle(event.group());
    for (Member member : group.members().values()) {
      changes.order(member.session(), event.group());
    }
  }

  /**
   * Restarts the pending delays of the given kind with the new duration, if the spec has shortened it.
   */
  private void shortenWaits(
      String group,
      PendingDelay.Kind kind,
      GroupSetting setting,
      GroupSpec before,
      GroupSpec after) {
    long millis = after.setting(setting);
    for (PendingDelay wait : List.copyOf(state.waits())) {
      if (wait.group().equals(group) && wait.kind() == kind && millis < before.setting(setting)) {
        changes.endWait(wait.key());
        if (millis > 0) {
          changes.beginWait(group, kind, wait.number(), millis);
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
   * Removes the free slots that the spec no longer has. A slot that is still held is removed when its lease ends.
   */
  private void dropFreeSlots(Group group) {
    for (Slot slot : List.copyOf(group.slots().values())) {
      if (slot.lease() == null && slot.index() >= group.info().spec().slots()) {
        changes.drop(group, slot);
        changes.endWait(
            PendingDelay.keyOf(slot.group(), PendingDelay.Kind.SWITCHOVER, slot.index()));
      }
    }
  }

  void ttlSettled(GroupEvent.TtlSettled event) {
    Group group = state.groupThatExists(event.group());
    group.info(group.info().withoutHold(event.specRevision()));
    changes.touch(group.info().key());
  }

  void groupDeleted(GroupEvent.GroupDeleted event) {
    Group group = state.groupThatExists(event.group());
    group.info(group.info().delete());
    changes.touch(group.info().key());
    changes.unsettle(event.group());
  }

  void groupRemoved(GroupEvent.GroupRemoved event) {
    Group group = state.groupThatExists(event.group());
    locks.dropResting(event.group());
    changes.touch(group.info().key());
    group.slots().values().forEach(s -> changes.touch(s.key()));
    group.gone().forEach(m -> changes.touch(m.key()));
    for (PendingDelay wait : List.copyOf(state.waits())) {
      if (wait.group().equals(event.group())) {
        changes.endWait(wait.key());
      }
    }
    state.removeGroup(event.group());
    changes.forgetOneGoneGroup();
    changes.hostMayBeLeft();
  }

  void groupPaused(GroupEvent.GroupPaused event) {
    changes.operating(
        event.group(), s -> s.pause(new PauseRecord(state.revision(), changes.actor())));
    changes.paused(event.group(), event.millis());
  }

  void groupResumed(GroupEvent.GroupResumed event) {
    changes.operating(event.group(), s -> s.pause(null));
    changes.endWait(PendingDelay.keyOf(event.group(), PendingDelay.Kind.PAUSE, 0));
  }

  void groupFlapping(GroupEvent.GroupFlapping event) {
    changes.operating(event.group(), s -> s.flap(state.revision()));
  }

  void groupAcknowledged(GroupEvent.GroupAcknowledged event) {
    Group group = state.groupThatExists(event.group());
    for (long failover : group.info().operating().failovers()) {
      changes.endWait(PendingDelay.keyOf(event.group(), PendingDelay.Kind.FLAP, failover));
    }
    changes.endWait(PendingDelay.keyOf(event.group(), PendingDelay.Kind.OLD_COPY, 0));
    changes.endWait(PendingDelay.keyOf("", PendingDelay.Kind.OLD_COPY, 0));
    changes.operating(event.group(), OperatingState::acknowledge);
  }

  void waitPassed(GroupEvent.WaitPassed event) {
    PendingDelay wait = event.passed();
    changes.endWait(wait.key());
    if (wait.kind() == PendingDelay.Kind.LOCK_DELAY) {
      changes.hostMayBeLeft();
    }
    if (wait.kind() == PendingDelay.Kind.FLAP) {
      changes.operating(wait.group(), s -> s.discount(wait.number()));
    }
    if (wait.kind() == PendingDelay.Kind.CALM) {
      changes.operating(wait.group(), OperatingState::calm);
    }
    if (wait.kind() == PendingDelay.Kind.RESTORE) {
      changes.unsettleAllGroups();
    }
    changes.unsettle(wait.group());
  }
}
