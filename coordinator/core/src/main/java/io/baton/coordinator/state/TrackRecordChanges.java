package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PendingDelay.Kind;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each {@link MemberRecord} up to date. A failure marks a member as tried, until its {@code
 * RETRY} timer ends or there is a reason to expect better. Work that lasts until its {@code PROOF}
 * timer ends has proven itself. A lapse or an expired session is no failure, because the
 * coordinators may be the cause.
 *
 * <p>The timers belong to sessions, because a member may get thousands of slots at once. Below
 * feature level 7, no method does anything.
 */
final class TrackRecordChanges {
  /** Members notice the end of a shared failure at different times, each by its own checks. */
  private static final long RECOVERY_GRACE_MILLIS = 15_000;

  private final ClusterState state;
  private final RoundChanges changes;

  TrackRecordChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  private boolean isOff() {
    return !state.cluster().has(ReplayRule.TRACK_RECORDS);
  }

  // ------------------------------------------------------------------ failures

  /** Counts the loss of a lease, if it is a failure. The slot must still be in the group. */
  void onLeaseLost(Group group, Lease lease, ChangeCause cause, String detail) {
    Member holder = group.holder(lease);
    if (isOff()
        || holder == null
        || !(cause.isFailureOfWork()
            || cause == ChangeCause.UNHEALTHY
            || isDeath(cause)
            || holder.reportsHang())) {
      return;
    }
    Slot slot = changes.slot(lease.group(), lease.slot());
    PlannedMove move = slot.move();
    boolean inMove = move != null && move.session() != lease.session();
    SlotFailures earlier = slot.failures();
    boolean counted = lease.epoch() <= holder.record().failedRevision();
    if (cause.isFailureOfWork()
        && group.info().spec().mode().isSharded()
        && (earlier != null || counted || (!inMove && serves(group, holder)))) {
      // The slot's own record has this failure.
      if (pending(holder, Kind.RETRY) == null) {
        int marks = earlier == null ? 1 : earlier.count();
        start(holder, Kind.RETRY, markMillis(marks, earlier == null && lease.started()));
      }
    } else if (!counted) {
      String reason = detail.isEmpty() && isDeath(cause) ? "its process has died" : detail;
      MemberRecord record = holder.record().afterFailure(reason, state.revision()).mark(inMove);
      boolean failedOnce = lease.started() && !record.failedMove() && record.failures() == 1;
      start(holder, Kind.RETRY, markMillis(record.marks(), failedOnce));
      restartProof(group, put(group, holder.with(record)));
    }
  }

  /** A member that has run and failed once is soon tried again: its replacement may be broken. */
  private static long markMillis(int marks, boolean failedOnce) {
    return marks == 1 && failedOnce
        ? TrackRecord.proofMillis(0)
        : new TrackRecord(marks, false).retryElsewhereMillis();
  }

  private static boolean isDeath(ChangeCause cause) {
    return cause == ChangeCause.CRASHED
        || cause == ChangeCause.PROVEN_DEAD
        || cause == ChangeCause.SUPERSEDED;
  }

  void onRestarted(Group group, Member member, int restarts, String detail) {
    restartProof(group, put(group, member.with(member.record().afterRestarts(restarts, detail))));
  }

  // ------------------------------------------------------------------ the end of a mark

  /**
   * A new membership inherits the record of a process that has died, or a preferred member that
   * dies after every start would get the role back for ever.
   */
  void onMemberJoined(Group group, Member member, @Nullable Member before) {
    if (isOff()) {
      return;
    }
    if (before != null && before.incarnation().equals(member.incarnation())) {
      changes.put(group, member.with(before.record().withoutFailures()));
    } else if (before != null && isDeath(Objects.requireNonNull(before.gone()).cause())) {
      MemberRecord record = before.record().inherited();
      changes.put(group, member.with(record));
      if (record.tried()) {
        start(member, Kind.RETRY, markMillis(record.marks(), false));
      }
      awaitProofs(group);
    }
    unmarkSlots(group, member);
  }

  void onMemberGone(Member member) {
    end(member, Kind.RETRY);
    end(member, Kind.PROOF);
  }

  /** Ends the mark of a member that an operator has named, or to which a move may return. */
  void endMark(Group group, Member member) {
    if (member.record().tried()) {
      unmark(group, member, member.record().unmark());
    }
  }

  void onConditionsChanged(Group group, Member before, Member member) {
    if (isOff()) {
      return;
    }
    awaitProof(group, member);
    // An agent of 0.6.0 does not say whether its evidence has merely ended with its lease.
    boolean recovered = member.reported() != null && before.isUnfit() && !member.isUnfit();
    // Evidence that turns bad only under the role must not bring the role back again and again.
    MemberRecord record = member.record();
    boolean relapsed =
        record.marks() > 1 && (record.failedMove() || member.trackRecord().isLooping());
    if (!recovered || !record.tried() || relapsed) {
      return;
    }
    if (group.slots().values().stream().anyMatch(slot -> isFailing(group, slot))) {
      start(member, Kind.RETRY, RECOVERY_GRACE_MILLIS);
    } else {
      unmark(group, member, record.unmark());
    }
  }

  private static boolean isFailing(Group group, Slot slot) {
    Lease lease = slot.lease();
    Member holder = lease == null ? null : group.holder(lease);
    if (lease == null || holder == null) {
      return slot.countsAsFailover();
    }
    return holder.fitness().isUnhealthy() || (holder.record().tried() && !lease.works());
  }

  private void unmark(Group group, Member member, MemberRecord next) {
    end(member, Kind.RETRY);
    put(group, member.with(next));
    unmarkSlots(group, member);
  }

  private void unmarkSlots(Group group, Member member) {
    for (Slot slot : List.copyOf(group.slots().values())) {
      SlotFailures failures = slot.failures();
      if (failures != null && failures.members().contains(member.id())) {
        changes.put(group, slot.withFailures(failures.without(member.id())));
      }
    }
  }

  // ------------------------------------------------------------------ proof

  /** A start by a member that had failed too shows that the others' failed starts were shared. */
  void onStartSucceeded(Group group, Lease lease) {
    Member holder = group.holder(lease);
    Slot slot = changes.slot(lease.group(), lease.slot());
    if (isOff() || holder == null) {
      return;
    }
    // The endless tries of one failing slot must not postpone the proof of its member.
    boolean postpones = !slot.isFailing() || pending(holder, Kind.PROOF) == null;
    if (postpones && (slot.move() != null || hasFailures(group))) {
      start(holder, Kind.PROOF, proofMillis(group));
    }
    if (holder.record().tried() && group.replication() == null) {
      members(group, each -> each.startFailed() && !each.record().failedMove())
          .forEach(each -> put(group, each.withStartSucceeded()));
    }
  }

  static long proofMillis(Group group) {
    return TrackRecord.proofMillis(group.info().spec().setting(GroupSetting.MAX_SILENCE));
  }

  void awaitProofs(Group group) {
    group.members().values().forEach(each -> awaitProof(group, each));
  }

  private void restartProof(Group group, Member member) {
    end(member, Kind.PROOF);
    awaitProof(group, member);
  }

  /** Runs the timer while the member works, if anything depends on it. */
  private void awaitProof(Group group, Member member) {
    if (!works(group, member)) {
      end(member, Kind.PROOF);
    } else if (pending(member, Kind.PROOF) == null
        && (hasFailures(group) || movedSlots(group, member).findAny().isPresent())) {
      start(member, Kind.PROOF, proofMillis(group));
    }
  }

  void onDelayElapsed(PendingDelay delay) {
    Group group = state.requireGroup(delay.group());
    for (Member member : members(group, each -> each.session() == delay.number())) {
      if (delay.kind() == Kind.RETRY) {
        unmark(group, member, member.record().unmark());
        awaitProofs(group);
      } else if (works(group, member)) {
        onProven(group, member);
      }
    }
  }

  /** Forgets the former holders, and the failures that the standbys may have shared. */
  private void onProven(Group group, Member proven) {
    movedSlots(group, proven).toList().forEach(slot -> changes.put(group, slot.withMove(null)));
    for (Member member : members(group, each -> each.record().failures() > 0)) {
      MemberRecord record = member.record();
      boolean standby = slots(group, member).findAny().isEmpty() && !member.isBetweenTries();
      if (member.equals(proven) || (standby && !(record.tried() && record.failedMove()))) {
        Member cleared = group.replication() == null ? member.withStartSucceeded() : member;
        unmark(group, cleared, record.withoutFailures());
      }
    }
  }

  private static boolean hasFailures(Group group) {
    return group.members().values().stream().anyMatch(each -> each.record().failures() > 0);
  }

  private boolean works(Group group, Member member) {
    return !member.fitness().isUnhealthy() && !member.isStarting() && serves(group, member);
  }

  private boolean serves(Group group, Member member) {
    return slots(group, member).anyMatch(TrackRecordChanges::isServed);
  }

  private static boolean isServed(Slot slot) {
    Lease lease = slot.lease();
    return lease != null && lease.works() && !lease.isLeaving();
  }

  private Stream<Slot> movedSlots(Group group, Member member) {
    return slots(group, member).filter(s -> s.move() != null && !s.hasReturned() && isServed(s));
  }

  /** Returns the member's slots, last first, because agents report failures in slot order. */
  private Stream<Slot> slots(Group group, Member member) {
    return state.requireSession(member.session()).slotsIn(member.group()).reversed().stream()
        .map(index -> Objects.requireNonNull(group.slots().get(index)));
  }

  // ------------------------------------------------------------------ storage

  private static List<Member> members(Group group, Predicate<Member> selected) {
    return group.members().values().stream().filter(selected).toList();
  }

  /** Stores a member. Its assignment names its obstacle, which the record can change. */
  private Member put(Group group, Member member) {
    changes.put(group, member);
    changes.markAssignmentChanged(member.session(), member.group());
    return member;
  }

  private @Nullable PendingDelay pending(Member member, Kind kind) {
    return state.pendingDelay(PendingDelay.keyOf(member.group(), kind, member.session()));
  }

  private void start(Member member, Kind kind, long millis) {
    changes.startDelay(member.group(), kind, member.session(), millis);
  }

  private void end(Member member, Kind kind) {
    changes.endDelay(PendingDelay.keyOf(member.group(), kind, member.session()));
  }
}
