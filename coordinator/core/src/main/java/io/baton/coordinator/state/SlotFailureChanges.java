package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.spec.ReplayRule;

/** Keeps the {@link SlotFailures} of sharded groups, and their timers, up to date. */
final class SlotFailureChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  SlotFailureChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  void onLeaseStarted(Lease lease) {
    if (changes.slot(lease.group(), lease.slot()).failures() != null) {
      // A slot's task starts at once and may fail later, so a start alone proves nothing.
      long millis =
          state.cluster().has(ReplayRule.TRACK_RECORDS)
              ? TrackRecordChanges.proofMillis(state.requireGroup(lease.group()))
              : Level6FailureChanges.SLOT_RECOVERY_MILLIS;
      changes.startDelay(lease.group(), PendingDelay.Kind.SLOT_RECOVERY, lease.slot(), millis);
    }
  }

  /** Records the end of a lease whose slot is still in the group. */
  void onLeaseEnded(Group group, Lease lease) {
    if (!state.cluster().has(ReplayRule.SLOT_FAILURES) || !group.info().spec().mode().isSharded()) {
      return;
    }
    changes.endDelay(
        PendingDelay.keyOf(lease.group(), PendingDelay.Kind.SLOT_RECOVERY, lease.slot()));
    Lease.Revocation revocation = lease.revocation();
    if (revocation == null || !revocation.cause().isFailureOfWork()) {
      return;
    }
    Slot slot = changes.slot(lease.group(), lease.slot());
    SlotFailures failures =
        SlotFailures.after(slot.failures(), lease.member(), revocation.detail());
    PlannedMove move = slot.move();
    boolean returnFailed = move != null && move.session() == lease.session();
    changes.put(group, slot.withFailures(failures).withMove(returnFailed ? null : move));
    long millis =
        state.cluster().has(ReplayRule.TRACK_RECORDS)
            ? failures.backoff().retryMillis()
            : Level6FailureChanges.slotBackoffMillis(failures);
    if (millis > 0) {
      changes.startDelay(lease.group(), PendingDelay.Kind.SLOT_BACKOFF, lease.slot(), millis);
    }
  }

  void onRecovered(String group, int slot) {
    changes.put(state.requireGroup(group), changes.slot(group, slot).withFailures(null));
    changes.markAssignmentChanged(changes.lease(group, slot).session(), group);
  }
}
