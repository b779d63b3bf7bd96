package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps each slot's {@link PlannedMove} up to date. */
final class MoveChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  MoveChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  /** Pins a lease that returns to a member from which the policy would take it again. */
  void onLeaseGranted(Group group, Lease lease, Member holder) {
    Slot slot = changes.slot(lease.group(), lease.slot());
    PlannedMove move = slot.move();
    if (move != null) {
      boolean mustLeave =
          MemberRules.isDrained(state, group, holder)
              || group.info().spec().preference().priority(holder) < 0;
      // A successor that has not proven itself also regains its lease if its own drain is
      // withdrawn.
      boolean returns = !move.confirmed() || move.session() == lease.session();
      changes.put(
          group,
          slot.withMove(move.withAttemptBy(holder.id()))
              .with(mustLeave && returns ? lease.pin(state.revision()) : lease));
    }
  }

  /**
   * Lets a move go on that returned without any failed try, once a process is back whose session
   * had merely expired. An outage of the coordinators is nobody's failure.
   */
  void onMemberJoined(Group group, Member member, @Nullable Member before) {
    Member.Gone gone = before == null ? null : before.gone();
    if (before == null
        || gone == null
        || !gone.cause().mayBeOutage()
        || !before.incarnation().equals(member.incarnation())
        || !state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      return;
    }
    for (Slot slot : List.copyOf(group.slots().values())) {
      PlannedMove move = slot.move();
      Lease lease = slot.lease();
      if (move != null
          && lease != null
          && slot.hasReturned()
          && lease.abortedRevision() == lease.epoch()
          && move.tried().stream().allMatch(move.from()::equals)) {
        changes.put(group, slot.with(lease.pin(0)));
      }
    }
  }

  void onStartSucceeded(Group group, Lease lease) {
    Slot slot = changes.slot(lease.group(), lease.slot());
    PlannedMove move = slot.move();
    if (move != null) {
      boolean remembered =
          state.cluster().has(ReplayRule.PROBATION)
              && (move.session() != lease.session() || slot.hasReturned());
      changes.markAssignmentChanged(lease.session(), lease.group());
      changes.put(group, slot.withMove(remembered ? move.confirm() : null));
    }
  }

  /**
   * Begins, continues or abandons the move of a slot that has just been freed. In a group with
   * replication, {@code SuccessionRules} returns the slot instead, because the data decides there.
   *
   * @param stopReported whether the holder is known to have stopped
   */
  void onLeaseEnded(Group group, Lease lease, ChangeCause cause, boolean stopReported) {
    if (!state.cluster().has(ReplayRule.WORKING_SUCCESSORS) || group.replication() != null) {
      return;
    }
    Slot slot = changes.slot(lease.group(), lease.slot());
    PlannedMove move = slot.move();
    Member holder = group.holder(lease);
    if (holder != null
        && holder.wantsRole()
        && lease.started()
        && expectsSuccessor(group, slot, cause)) {
      changes.put(
          group,
          slot.withMove(new PlannedMove(holder.id(), holder.session(), cause, List.of(), false)));
      if (lease.works()) {
        new TrackRecordChanges(state, changes).endMark(group, holder);
      }
    } else if (cause == ChangeCause.REVOKED
        || cause == ChangeCause.FAILOVER
        || (slot.pendingMove() == null && mayLeaveFree(cause))
        || (!stopReported && wouldCrossZones(group, slot))) {
      changes.put(group, slot.withMove(null));
    } else if (move != null
        && cause.mayBeOutage()
        && state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      changes.put(group, slot.withMove(move.withoutAttemptBy(lease.member())));
    }
  }

  /** Returns whether the move is planned, and is not meant to leave the slot free. */
  private boolean expectsSuccessor(Group group, Slot slot, ChangeCause cause) {
    return switch (cause) {
      case SWITCHOVER, FAILBACK, REBALANCED, ROLLOUT, ROLE_UNUSED -> true;
      case DRAINED, SPEC_CHANGED ->
          !slot.target().isEmpty() || new GroupRules(state, group).expectsSuccessor(slot);
      default -> false;
    };
  }

  private static boolean mayLeaveFree(ChangeCause cause) {
    return cause == ChangeCause.DRAINED || cause == ChangeCause.SPEC_CHANGED;
  }

  /** A silent successor may mean a lost site, which only an operator may fail over from. */
  private static boolean wouldCrossZones(Group group, Slot slot) {
    PlannedMove move = slot.move();
    HomeZone home = slot.home();
    Member former = move == null ? null : group.member(move.from());
    return home != null && former != null && !home.contains(former);
  }
}
