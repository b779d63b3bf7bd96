package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Begins, continues and ends the incidents of one round. A slot is down in at most one. */
final class DowntimeChanges {
  private record SlotRef(String group, int slot) {}

  private final ClusterState state;
  private final RoundChanges changes;
  private final IncidentTable table;
  private final Set<SlotRef> unchecked = new LinkedHashSet<>();

  DowntimeChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
    this.table = state.incidents();
  }

  // ------------------------------------------------------------------ the beginning

  /** Records that the work under a started lease has stopped. */
  void interrupt(Group group, Lease lease, Interruption why) {
    int slot = RecordedSlots.numberOf(group, lease.slot());
    Incident incident = table.openFor(lease.group(), slot);
    if (incident == null) {
      if (!RecordedSlots.isNeeded(group, slot) || othersWork(group, lease)) {
        return;
      }
      incident = begin(group, lease, why).withSlot(slot, true);
    }
    incident = incident.withDetail(lease, why.detail());
    put(why.certain() ? incident.withGap(g -> g.stoppedBy(changes.atMillis())) : incident);
  }

  private Incident begin(Group group, Lease lease, Interruption why) {
    int slot = RecordedSlots.numberOf(group, lease.slot());
    Incident last = null;
    for (Incident each : table.of(lease.group())) {
      if (group.info().spec().mode().isSharded()
          && each.gap().isOpen()
          && each.gap().member().equals(lease.member())
          && each.origin().cause() == why.cause()) {
        return each.withGap(gap -> gap.withEpoch(lease.epoch()));
      }
      last = last == null && each.slots().testBit(slot) ? each : last;
    }
    if (last != null && continues(last, group, lease, why.cause())) {
      return last.again(Gap.begin(lease.member(), lease.epoch(), why.lastWorkedMillis()));
    }
    Incident.Origin origin =
        new Incident.Origin(
            why.cause(),
            lease.member(),
            lease.epoch(),
            why.detail(),
            changes.atMillis(),
            group.info().specRevision());
    long id = table.nextId(lease.group(), state.revision());
    return Incident.begin(lease.group(), id, origin, why.lastWorkedMillis());
  }

  /** Returns whether the start that ended an incident has failed, or its crash repeats. */
  private boolean continues(Incident last, Group group, Lease lease, IncidentCause cause) {
    if (last.gap().isOpen() || last.origin().specRevision() != group.info().specRevision()) {
      return false;
    }
    boolean crashesAgain =
        (cause == IncidentCause.WORK_CRASHED || cause == IncidentCause.MEMBER_DIED)
            && (cause == last.origin().cause() || last.earlier().count() > 0)
            && changes.atMillis() - last.gap().resumedMillis() < TrackRecord.proofMillis(0);
    return crashesAgain || (lease.unconfirmed() && cause.isFailureOfWork());
  }

  /** Changes the incident in which a slot is down, if there is one. */
  void update(String name, int slot, UnaryOperator<Incident> change) {
    Incident open = table.openFor(name, RecordedSlots.numberOf(state.requireGroup(name), slot));
    if (open != null) {
      put(change.apply(open));
    }
  }

  // ------------------------------------------------------------------ the end

  /** Forgets an incident that was none, because the holder has kept working on promises. */
  void onResumed(Lease lease) {
    Incident open = table.openFor(lease.group(), lease.slot());
    if (open != null && open.origin().cause().isAbsence() && open.earlier().count() == 0) {
      remove(open);
    }
    recheck(lease.group(), lease.slot());
  }

  /** Notes that a slot may work again. */
  void recheck(String group, int slot) {
    if (!table.of(group).isEmpty()) {
      unchecked.add(new SlotRef(group, slot));
    }
  }

  void recheckAll(String group) {
    for (Incident incident : table.of(group)) {
      for (int slot = 0; slot < incident.downSlots().bitLength(); slot++) {
        recheck(group, slot);
      }
    }
  }

  void settle() {
    for (SlotRef each : unchecked) {
      Group group = state.group(each.group());
      if (group != null) {
        endIfWorking(group, each.slot());
      }
    }
    unchecked.clear();
  }

  private void endIfWorking(Group group, int index) {
    int slot = RecordedSlots.numberOf(group, index);
    Incident open = table.openFor(group.info().name(), slot);
    Lease lease = group.lease(index);
    boolean works = lease != null && works(group, lease);
    if (open == null || (!works && RecordedSlots.isNeeded(group, slot))) {
      return;
    }
    Incident next = open.withSlot(slot, false).withRecovery(r -> works ? r.givenTo(lease) : r);
    put(next.downSlots().signum() == 0 ? next.withGap(g -> g.resumed(changes.atMillis())) : next);
  }

  private boolean works(Group group, Lease lease) {
    Member holder = group.holder(lease);
    return lease.started()
        && holder != null
        && !holder.isStarting()
        && Interruption.under(state, group, lease, changes.atMillis()) == null;
  }

  private boolean othersWork(Group group, Lease lease) {
    return group.info().spec().mode().hasSlotPerMember()
        && group.leases().anyMatch(each -> each.slot() != lease.slot() && works(group, each));
  }

  // ------------------------------------------------------------------ storage

  void put(Incident incident) {
    table.put(incident);
    changes.touch(incident.key());
    remove(incident.gap().isOpen() ? null : table.displacedBy(incident));
  }

  void removeAll(String group) {
    List.copyOf(table.of(group)).forEach(this::remove);
  }

  private void remove(@Nullable Incident incident) {
    if (incident != null) {
      table.remove(incident);
      changes.touch(incident.key());
    }
  }
}
