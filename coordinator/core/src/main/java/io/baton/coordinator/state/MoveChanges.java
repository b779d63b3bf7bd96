package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;

/**
 * Keeps each slot's {@link PlannedMove}, and the members' failed starts and moves, up to date.
 *
 * <p>A confirmed start proves little, so from feature level 6 on, a successor is on
 * <em>probation</em> for some minutes more. The timer belongs to the session and not to the slot,
 * because a member may get thousands of slots at once.
 */
final class MoveChanges {
  /** How long a failed start keeps planned moves away, so that it cannot block drains for good. */
  private static final long FAILED_START_MILLIS = 10 * 60 * 1000;

  /** Covers a supervisor that restarts a failing program several times before it gives up. */
  private static final long PROBATION_MILLIS = 10 * 60 * 1000;

  /** This is shorter, because a member on which a move has failed waits as long for its share. */
  private static final long SHARD_PROBATION_MILLIS = 2 * 60 * 1000;

  /** Limits the time between the retries of a failed start to about a day. */
  private static final int MAX_DOUBLINGS = 6;

  private static final long MIN_BACKOFF_MILLIS = 30 * 1000;
  private static final long MAX_BACKOFF_MILLIS = 60 * 60 * 1000;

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
      // A successor on probation also regains its lease if its own drain is withdrawn.
      boolean returns = !move.confirmed() || move.session() == lease.session();
      changes.put(
          group,
          slot.withMove(move.withAttemptBy(holder.id()))
              .with(mustLeave && returns ? lease.pin(state.revision()) : lease));
    }
  }

  void onStartSucceeded(Group group, Lease lease) {
    Slot slot = changes.slot(lease.group(), lease.slot());
    Member holder = group.member(lease.member());
    PlannedMove move = slot.move();
    boolean onProbation = move != null && move.session() != lease.session();
    if (move != null) {
      boolean remembered =
          state.cluster().has(ReplayRule.PROBATION) && (onProbation || slot.hasReturned());
      changes.markAssignmentChanged(lease.session(), lease.group());
      changes.put(group, slot.withMove(remembered ? move.confirm() : null));
    }
    if (onProbation || (holder != null && holder.failedMoves() > 0)) {
      beginProbation(group, lease.session());
    }
    if (holder != null && holder.startFailed()) {
      changes.put(group, holder.withStartSucceeded());
      if (state.pendingDelay(TakeoverRules.failedStartKey(holder)) != null) {
        changes.endDelay(TakeoverRules.failedStartKey(holder));
        changes.markAssignmentChanged(holder.session(), holder.group());
      }
    }
  }

  void onStartFailed(Member member) {
    if (state.cluster().has(ReplayRule.WORKING_SUCCESSORS)) {
      changes.startDelay(
          member.group(), PendingDelay.Kind.FAILED_START, member.session(), FAILED_START_MILLIS);
    }
  }

  /**
   * Lets a member be tried again. If its obstacle keeps the role on an unhealthy holder, the
   * attempt stops the service and may well fail, so each one comes later than the last.
   */
  void onFailedStartElapsed(PendingDelay delay) {
    Group group = state.requireGroup(delay.group());
    Member member =
        group.members().values().stream()
            .filter(each -> each.session() == delay.number())
            .findFirst()
            .orElse(null);
    if (member != null
        && group.leases().anyMatch(new TakeoverRules(state, group)::mayShareItsFailure)) {
      if (delay.millis() < FAILED_START_MILLIS << Math.min(member.failedMoves(), MAX_DOUBLINGS)) {
        changes.startDelay(delay.group(), delay.kind(), delay.number(), 2 * delay.millis());
      } else {
        changes.put(group, member.withFailedMoves(member.failedMoves() + 1));
      }
    }
    changes.markAssignmentChanged(delay.number(), delay.group());
  }

  /**
   * Counts a failure against the successor in a planned move. Slots that fail together count once.
   *
   * @param slot the slot before the lease ended
   */
  void onWorkFailed(Group group, Slot slot, Lease lease) {
    PlannedMove move = slot.move();
    Member holder = group.holder(lease);
    if (!state.cluster().has(ReplayRule.PROBATION)
        || holder == null
        || move == null
        || move.session() == lease.session()) {
      return;
    }
    beginProbation(group, holder.session());
    if (state.pendingDelay(TakeoverRules.moveBackoffKey(holder)) == null) {
      long millis = MIN_BACKOFF_MILLIS << Math.min(holder.failedMoves(), Integer.SIZE);
      changes.put(group, holder.withFailedMoves(holder.failedMoves() + 1));
      changes.startDelay(
          holder.group(),
          PendingDelay.Kind.MOVE_BACKOFF,
          holder.session(),
          Math.min(millis, MAX_BACKOFF_MILLIS));
    }
  }

  private void beginProbation(Group group, long session) {
    if (state.cluster().has(ReplayRule.PROBATION)) {
      changes.startDelay(
          group.info().name(),
          PendingDelay.Kind.PROBATION,
          session,
          group.info().spec().mode().isSharded() ? SHARD_PROBATION_MILLIS : PROBATION_MILLIS);
    }
  }

  /** Forgets the former holders of the slots that the session serves, and its failed moves. */
  void onProbationElapsed(PendingDelay delay) {
    Group group = state.requireGroup(delay.group());
    for (Lease lease :
        group.leases().filter(each -> each.session() == delay.number() && each.works()).toList()) {
      Slot slot = changes.slot(lease.group(), lease.slot());
      if (slot.move() != null && !slot.hasReturned()) {
        changes.put(group, slot.withMove(null));
      }
      Member holder = group.holder(lease);
      if (holder != null && holder.failedMoves() > 0) {
        changes.put(group, holder.withFailedMoves(0));
        changes.endDelay(TakeoverRules.moveBackoffKey(holder));
      }
    }
  }

  void onMemberGone(Member member) {
    changes.endDelay(TakeoverRules.failedStartKey(member));
    changes.endDelay(TakeoverRules.moveBackoffKey(member));
    changes.endDelay(
        PendingDelay.keyOf(member.group(), PendingDelay.Kind.PROBATION, member.session()));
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
    Member holder = group.holder(lease);
    if (holder != null
        && holder.wantsRole()
        && lease.started()
        && expectsSuccessor(group, slot, cause)) {
      changes.put(
          group,
          slot.withMove(new PlannedMove(holder.id(), holder.session(), cause, List.of(), false)));
    } else if (cause == ChangeCause.REVOKED
        || cause == ChangeCause.FAILOVER
        || (slot.pendingMove() == null && mayLeaveFree(cause))
        || (!stopReported && wouldCrossZones(group, slot))) {
      changes.put(group, slot.withMove(null));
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
