package io.baton.coordinator.state;

import io.baton.coordinator.state.decision.MoveInitiators;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.function.Predicate;

/** Applies {@link ReleaseEvent}s, and keeps the timers and pins of graceful releases up to date. */
final class ReleaseChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  ReleaseChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  void apply(ReleaseEvent event) {
    switch (event) {
      case ReleaseEvent.ReleaseBegun e -> releaseBegun(e);
      case ReleaseEvent.DeadlineMissed e -> deadlineMissed(e);
      case ReleaseEvent.ReleaseAborted e -> releaseAborted(e);
      case ReleaseEvent.RequestsEnabled e -> requestsEnabled(e);
    }
  }

  private void releaseBegun(ReleaseEvent.ReleaseBegun event) {
    Lease lease = event.lease();
    Group group = state.requireGroup(lease.group());
    Actor operator =
        MoveInitiators.of(state, lease, event.cause(), event.target(), changes.actor());
    GracefulRelease release =
        new GracefulRelease(
            state.revision(),
            changes.atMillis(),
            event.cause(),
            event.target(),
            event.detail(),
            operator,
            0);
    changes.put(group, slot(lease).leave(lease.beginRelease(release)));
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.SWITCHOVER, lease.slot()));
    endTimers(lease);
    if (!GracefulRelease.isVoluntary(event.cause())) {
      changes.startDelay(
          lease.group(),
          PendingDelay.Kind.RELEASE,
          lease.slot(),
          group.info().spec().demoteMillis());
    }
    changes.markLeaseChanged(lease);
  }

  private void deadlineMissed(ReleaseEvent.DeadlineMissed event) {
    Lease lease = event.lease();
    Group group = state.requireGroup(lease.group());
    GracefulRelease next = event.release().missDeadline();
    changes.put(group, slot(lease).with(lease.beginRelease(next)));
    endTimers(lease);
    if (!next.isStalled()) {
      long millis = group.info().spec().demoteMillis();
      changes.startDelay(lease.group(), PendingDelay.Kind.RELEASE, lease.slot(), millis);
      changes.markLeaseChanged(lease);
    }
  }

  /**
   * A holder that is already stopping fails its checks, and has not reported yet that it is
   * stopping. Within one TTL it learns of the abort or loses the lease, so its health is ignored
   * for that long.
   */
  private void releaseAborted(ReleaseEvent.ReleaseAborted event) {
    Lease lease = event.lease();
    Group group = state.requireGroup(lease.group());
    if (lease.release() != null) {
      lease = lease.withdrawRelease();
      endTimers(lease);
      ignoreHealth(lease, group.info().spec().ttlMillis());
      changes.markLeaseChanged(lease);
    }
    changes.put(
        group, slot(lease).with(event.reason().pinsLease() ? lease.pin(state.revision()) : lease));
  }

  private void requestsEnabled(ReleaseEvent.RequestsEnabled event) {
    Member member = event.member();
    changes.put(state.requireGroup(member.group()), member.enableReleaseRequests());
  }

  /**
   * Ignores the health of a former holder that got a new epoch after an abort, because it needs
   * time to start its service again.
   */
  void onLeaseRegained(Lease lease) {
    GroupSpec spec = state.requireGroup(lease.group()).info().spec();
    ignoreHealth(lease, spec.promoteMillis() + spec.ttlMillis());
  }

  /** The checks of a service that has been restarted after an abort get one TTL to pass again. */
  void onLeaseStarted(Lease lease) {
    if (state.pendingDelay(
            PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RECOVERY, lease.slot()))
        != null) {
      ignoreHealth(lease, state.requireGroup(lease.group()).info().spec().ttlMillis());
    }
  }

  private void ignoreHealth(Lease lease, long millis) {
    changes.startDelay(lease.group(), PendingDelay.Kind.RECOVERY, lease.slot(), millis);
  }

  void endTimers(Lease lease) {
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RELEASE, lease.slot()));
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RECOVERY, lease.slot()));
  }

  /**
   * A new {@code demote-deadline} applies to pending releases, counted from when each began. A new
   * number of slots or a new preference is a new request to move leases, but does not repeat a
   * drain.
   */
  void specChanged(Group group, GroupSpec before) {
    GroupSpec spec = group.info().spec();
    if (spec.demoteMillis() != before.demoteMillis()) {
      for (int slot : group.slots().keySet()) {
        PendingDelay delay =
            state.pendingDelay(
                PendingDelay.keyOf(group.info().name(), PendingDelay.Kind.RELEASE, slot));
        if (delay != null) {
          state.put(
              new PendingDelay(
                  delay.group(), delay.kind(), slot, delay.revision(), spec.demoteMillis()));
          changes.touch(delay.key());
        }
      }
    }
    if (spec.slots() != before.slots() || !spec.preference().equals(before.preference())) {
      unpin(group, holder -> !MemberRules.isDrained(state, group, holder));
    }
  }

  /**
   * A drain tries again to move the selected members' leases; an undrain returns them to normal.
   */
  void drainChanged(Group group, Predicate<Member> selected, boolean drained) {
    unpin(
        group,
        holder -> selected.test(holder) && MemberRules.isDrained(state, group, holder) == drained);
  }

  private void unpin(Group group, Predicate<Member> holders) {
    for (Lease lease : group.leases().filter(Lease::isPinned).toList()) {
      Member holder = group.holder(lease);
      if (holder != null && holders.test(holder)) {
        changes.put(group, slot(lease).with(lease.pin(0)));
      }
    }
  }

  private Slot slot(Lease lease) {
    return changes.slot(lease.group(), lease.slot());
  }
}
