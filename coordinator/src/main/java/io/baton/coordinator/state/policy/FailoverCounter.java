package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;

/**
 * Counts failovers against the flap budget and starts their cool-down. All slots that one session
 * loses count as a single failover.
 */
public final class FailoverCounter {
  private final RoundChanges changes;

  public FailoverCounter(RoundChanges changes) {
    this.changes = changes;
  }

  /**
   * Counts the failover of a slot, unless it is part of a failover that has been counted already. A
   * session that loses several slots, at once or one after another, counts once.
   */
  public void count(Group group, Slot slot) {
    GroupInfo info = group.info();
    Slot.Handover handover = slot.handover();
    if (handover == null || info.operating().hasCounted(handover.session(), handover.epoch())) {
      return;
    }
    FailoverPolicy policy = info.spec().failover();
    OperatingState begun =
        info.operating().withFailoverBegun(handover.session(), changes.revision());
    changes.put(group, info.with(begun));
    if (policy.flapBudget() > 0) {
      changes.put(group, info.with(begun.withBudgetEntry(changes.revision())));
      changes.startDelay(
          info.name(), PendingDelay.Kind.FLAP, changes.revision(), policy.flapWindowMillis());
    }
    if (policy.coolDownMillis() > 0) {
      changes.startDelay(info.name(), PendingDelay.Kind.COOL_DOWN, 0, policy.coolDownMillis());
    }
  }

  /**
   * Ends each counted failover in which none of the session's slots is still moving or about to
   * move.
   */
  public void endFinishedFailovers(Group group) {
    for (long session : group.info().operating().counted().keySet()) {
      if (group.slots().values().stream().noneMatch(slot -> isFailing(group, slot, session))) {
        changes.put(group, group.info().with(group.info().operating().withFailoverEnded(session)));
      }
    }
  }

  private static boolean isFailing(Group group, Slot slot, long session) {
    Slot.Handover handover = slot.handover();
    Lease lease = slot.lease();
    Member holder = lease == null ? null : group.member(lease.member());
    boolean unhealthy =
        holder != null && holder.session() == session && holder.readiness() == Readiness.UNHEALTHY;
    return (handover != null && handover.session() == session)
        || (lease != null && lease.session() == session && (lease.isRevoked() || unhealthy));
  }
}
