package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.policy.Level6FailureRules;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replay rules: how feature levels up to 6 remember failures. {@link TrackRecordChanges} replaces
 * them. They are frozen, because stored logs must replay.
 */
final class Level6FailureChanges {
  static final long SLOT_RECOVERY_MILLIS = 60_000;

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

  Level6FailureChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  static long slotBackoffMillis(SlotFailures failures) {
    int doublings = Math.min(failures.backoff().failures() - 1, Integer.SIZE);
    return doublings < 0 ? 0 : Math.min(30_000, 1_000L << doublings);
  }

  /** Converts what is pending at the raise. A member that no move would try stays marked. */
  void convert(Group group) {
    Set<String> markedBySlots = new HashSet<>();
    group.slots().values().stream()
        .flatMap(slot -> Stream.ofNullable(slot.failures()))
        .forEach(failures -> markedBySlots.addAll(failures.members()));
    for (Member member : List.copyOf(group.members().values())) {
      Level6FailureRules rules = new Level6FailureRules(state, group);
      boolean recent = rules.hasRecentFailedStart(member);
      // An earlier failed start keeps failback away, but must not become an obstacle again.
      boolean earlier = member.startFailed() && !recent && group.replication() == null;
      boolean tried = recent || earlier || rules.isBackingOff(member);
      if (tried || member.failedMoves() > 0) {
        int count = Math.max(1, member.failedMoves());
        MemberRecord record = new MemberRecord(count, "", 0, tried, count, true, 0);
        changes.put(
            group,
            (earlier ? member.withStartSucceeded() : member).withFailedMoves(0).with(record));
      }
      if (tried || markedBySlots.contains(member.id())) {
        long millis = TrackRecord.NEW.afterFailure().retryElsewhereMillis();
        changes.startDelay(member.group(), PendingDelay.Kind.RETRY, member.session(), millis);
      }
      onMemberGone(member);
    }
    String name = group.info().name();
    changes.endDelay(PendingDelay.keyOf(name, PendingDelay.Kind.CALM, 0));
    if (!group.info().operating().failures().isEmpty()) {
      changes.updateOperatingState(name, OperatingState::withoutMemberFailures);
    }
    new TrackRecordChanges(state, changes).awaitProofs(group);
  }

  /** Must be called before the slot's move is confirmed. */
  void onStartSucceeded(Group group, Lease lease) {
    if (state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      return;
    }
    Member holder = group.member(lease.member());
    PlannedMove move = changes.slot(lease.group(), lease.slot()).move();
    boolean onProbation = move != null && move.session() != lease.session();
    if (onProbation || (holder != null && holder.failedMoves() > 0)) {
      beginProbation(group, lease.session());
    }
    if (holder != null
        && holder.startFailed()
        && state.pendingDelay(Level6FailureRules.failedStartKey(holder)) != null) {
      changes.endDelay(Level6FailureRules.failedStartKey(holder));
      changes.markAssignmentChanged(holder.session(), holder.group());
    }
  }

  /**
   * Counts the failure that has ended a lease, if any.
   *
   * @param slot the slot before the lease ended
   */
  void onLeaseEnded(Group group, Slot slot, Lease lease, ChangeCause cause, boolean startFailed) {
    if (state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      return;
    }
    Member member = group.member(lease.member());
    if (member != null && startFailed) {
      onStartFailed(member);
    }
    boolean excused = slot.failures() != null && cause.isFailureOfWork();
    if (member != null
        && (startFailed || (!excused && (cause.isFailureOfWork() || member.reportsHang())))) {
      onWorkFailed(group, slot, lease);
    }
    countFailure(group, lease, cause);
  }

  void onDelayElapsed(PendingDelay delay) {
    switch (delay.kind()) {
      case FAILED_START -> onFailedStartElapsed(delay);
      case PROBATION -> onProbationElapsed(delay);
      case CALM ->
          changes.updateOperatingState(delay.group(), OperatingState::withoutMemberFailures);
      default -> {}
    }
  }

  private void onStartFailed(Member member) {
    if (state.cluster().has(ReplayRule.WORKING_SUCCESSORS)) {
      changes.startDelay(
          member.group(), PendingDelay.Kind.FAILED_START, member.session(), FAILED_START_MILLIS);
    }
  }

  /**
   * Lets a member be tried again. If its obstacle keeps the role on an unhealthy holder, the
   * attempt stops the service and may well fail, so each one comes later than the last.
   */
  private void onFailedStartElapsed(PendingDelay delay) {
    Group group = state.requireGroup(delay.group());
    Member member =
        group.members().values().stream()
            .filter(each -> each.session() == delay.number())
            .findFirst()
            .orElse(null);
    if (member != null
        && group.leases().anyMatch(new Level6FailureRules(state, group)::mayShareItsFailure)) {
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
  private void onWorkFailed(Group group, Slot slot, Lease lease) {
    PlannedMove move = slot.move();
    Member holder = group.holder(lease);
    if (!state.cluster().has(ReplayRule.PROBATION)
        || holder == null
        || move == null
        || move.session() == lease.session()) {
      return;
    }
    beginProbation(group, holder.session());
    if (state.pendingDelay(Level6FailureRules.moveBackoffKey(holder)) == null) {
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
  private void onProbationElapsed(PendingDelay delay) {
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
        changes.endDelay(Level6FailureRules.moveBackoffKey(holder));
      }
    }
  }

  void onMemberGone(Member member) {
    changes.endDelay(Level6FailureRules.failedStartKey(member));
    changes.endDelay(Level6FailureRules.moveBackoffKey(member));
    changes.endDelay(
        PendingDelay.keyOf(member.group(), PendingDelay.Kind.PROBATION, member.session()));
  }

  /**
   * Records a failure of the holder, so that a member that keeps failing ranks below the others,
   * however few leases it holds. A process that died is forgiven once; a running process that could
   * not keep its lease is not. Applies from feature level 2 on, to active-passive and n-active
   * groups.
   */
  private void countFailure(Group group, Lease lease, ChangeCause cause) {
    GroupSpec spec = group.info().spec();
    if (state.cluster().has(ReplayRule.PLACEMENT_BY_FAILURES)
        && cause.isFailure()
        && !spec.mode().isSharded()
        && !spec.mode().hasSlotPerMember()) {
      boolean processAlive =
          cause == ChangeCause.LAPSED
              || cause == ChangeCause.PROMOTION_FAILED
              || cause == ChangeCause.SERVICE_FAILED;
      changes.updateOperatingState(
          lease.group(), s -> s.withMemberFailures(lease.member(), processAlive ? 2 : 1));
      changes.startDelay(
          lease.group(), PendingDelay.Kind.CALM, 0, spec.failover().flapWindowMillis());
    }
  }
}
