package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which slots of a sharded group may be taken from their holders, and for what cause. A
 * slot moves either to even out the distribution, or because its holder must give up all of its
 * slots. Holders give up all of their slots only as long as {@code min-active} other members
 * remain. A holder whose work hangs serves none, so no limit applies to it.
 */
final class SlotReleases {
  private final GroupRules rules;
  private final Set<Long> releasingSessions;
  private final Set<Long> startingSessions;
  private final Set<String> leavingMembers;

  SlotReleases(GroupRules rules) {
    this.rules = rules;
    this.releasingSessions =
        rules.releasingLeases().stream().map(Lease::session).collect(Collectors.toSet());
    this.startingSessions =
        rules.members().clusterHas(ReplayRule.SLOT_FAILURES)
            ? sessionsWith(lease -> !lease.started() && !lease.isLeaving())
            : Set.of();
    this.leavingMembers = leavingMembers();
  }

  boolean allows(Lease lease) {
    return !lease.isLeaving() && cause(lease) != null;
  }

  /**
   * Returns whether the lease is revoked immediately because its holder is unhealthy. A drained
   * member that is already releasing slots may fail its checks for that very reason, so it is
   * allowed to finish.
   */
  boolean isUrgent(Lease lease) {
    Member holder = holder(lease);
    return holder != null
        && holder.readiness() == MemberReadiness.UNHEALTHY
        && rules.mayMoveUnhealthy(lease)
        && !(isTakenByDrain(holder, lease) && releasingSessions.contains(holder.session()));
  }

  /** Returns whether the lease's holder does no work, so that its loss costs nothing. */
  boolean hangs(Lease lease) {
    return rules.members().takeover().hangs(holder(lease));
  }

  /**
   * Returns the event that begins to move the lease to {@code target}, or null if the lease must
   * stay with its holder.
   */
  @Nullable Event release(Lease lease, String target) {
    ChangeCause cause = cause(lease);
    Member holder = holder(lease);
    if (cause == null || holder == null) {
      return null;
    }
    if (!isUrgent(lease)) {
      return LeaseTerminations.move(rules.group(), lease, cause, target);
    }
    String detail = cause == ChangeCause.UNHEALTHY ? holder.readinessDetail() : "";
    return LeaseTerminations.revoke(lease, cause, target, detail);
  }

  private @Nullable ChangeCause cause(Lease lease) {
    Member holder = holder(lease);
    if (holder == null) {
      return null;
    }
    boolean leaves = leavingMembers.contains(holder.id());
    if (isTakenByDrain(holder, lease)) {
      return leaves ? ChangeCause.DRAINED : null;
    }
    if (holder.readiness() == MemberReadiness.UNHEALTHY) {
      return leaves && rules.mayMoveUnhealthy(lease) ? ChangeCause.UNHEALTHY : null;
    }
    return !lease.isPinned()
            && !isOnTrial(lease)
            && mayBeMoved(holder)
            && (leaves
                || (!hasNegativePriority(holder)
                    && !rules.members().takeover().isDoubted(holder)
                    && isSettled(lease)))
        ? ChangeCause.REBALANCED
        : null;
  }

  /**
   * Returns whether the slot may move only for balance. One that has failed recently stays where it
   * works. A holder that is starting slots is left alone, because a stop would interrupt that.
   */
  private boolean isSettled(Lease lease) {
    return rules.slotOf(lease).failures() == null && !startingSessions.contains(lease.session());
  }

  private boolean isTakenByDrain(Member holder, Lease lease) {
    return !lease.isPinned()
        && !rules.members().takeover().isAboutToConfirm(lease)
        && waitsForDrain(holder);
  }

  private boolean isOnTrial(Lease lease) {
    TakeoverRules takeover = rules.members().takeover();
    return lease.started() ? takeover.isAboutToConfirm(lease) : takeover.needsConfirmation(lease);
  }

  /**
   * Returns whether a drain moves the member's slots. An unhealthy member fails over instead of
   * waiting behind another member's graceful release.
   */
  private boolean waitsForDrain(Member member) {
    boolean failsOver =
        member.readiness() == MemberReadiness.UNHEALTHY
            && !releasingSessions.isEmpty()
            && !releasingSessions.contains(member.session());
    return !failsOver && rules.members().mayBeTakenByDrain(member);
  }

  /**
   * Returns the lease's holder, or null if its membership has ended. In that case, other rules are
   * about to end the lease.
   */
  private @Nullable Member holder(Lease lease) {
    return rules.group().holder(lease);
  }

  /**
   * Returns whether the holder's slots may be rebalanced. A lagging member gets no more slots, but
   * keeps those that it holds.
   */
  private boolean mayBeMoved(Member holder) {
    return holder.readiness() == MemberReadiness.READY
        && rules.members().exclusionRule(holder) != FailoverRule.LAGS
        && !rules.members().isDrained(holder)
        && rules.mayMoveAutomatically();
  }

  private boolean hasNegativePriority(Member holder) {
    return rules.preference().priority(holder) < 0;
  }

  /**
   * Returns whether the slot's holder would lose it for being unhealthy if the group had not
   * exhausted its flap budget, the number of failovers allowed within the flap window.
   */
  boolean triggersFlapping(Slot slot) {
    Lease lease = slot.lease();
    return lease != null && isUnhealthyAndLeaving(lease) && rules.isBlockedByFlapBudget(lease);
  }

  /**
   * Returns whether the slot's holder would lose it for being unhealthy if the group were not in
   * observe mode.
   */
  boolean shouldRecordWithheld(Slot slot) {
    Lease lease = slot.lease();
    return lease != null
        && isObserveMode()
        && slot.withheldRevision() == 0
        && isUnhealthyAndLeaving(lease);
  }

  /**
   * Returns whether the holder is unhealthy and may give up all of its slots, and no drain may take
   * the lease.
   */
  private boolean isUnhealthyAndLeaving(Lease lease) {
    Member holder = lease.isLeaving() || rules.isRecovering(lease) ? null : holder(lease);
    return holder != null
        && holder.readiness() == MemberReadiness.UNHEALTHY
        && leavingMembers.contains(holder.id())
        && !isTakenByDrain(holder, lease);
  }

  private boolean isObserveMode() {
    return rules.spec().failover().kind() == FailoverPolicy.Kind.OBSERVE && !rules.isPaused();
  }

  /**
   * Returns the members that may give up all of their slots, limited so that enough other members
   * remain to share them. Drained members come first, one at a time, followed by members that have
   * already begun to give up slots.
   *
   * <p>A member that is giving up its last slot does not count as remaining. Neither does an
   * unhealthy member without slots, although it gets free slots if there is no better member.
   */
  private Set<String> leavingMembers() {
    Map<Long, Lease> oldestKeptLeases = oldestKeptLeases();
    Set<Long> givingUp = sessionsWith(Lease::isLeaving);
    Set<Long> movable = sessionsWith(lease -> !lease.isPinned() && !isStranded(lease));
    Set<String> receiving = receivingMembers();
    List<String> hung = new ArrayList<>();
    List<String> drained = new ArrayList<>();
    List<String> begun = new ArrayList<>();
    List<String> others = new ArrayList<>();
    boolean hasCandidate = rules.members().hasCandidate();
    int spare = -rules.spec().minActive();
    for (Member member : rules.group().members().values()) {
      Lease lease = oldestKeptLeases.get(member.session());
      if (lease != null
          && hangs(lease)
          && hasCandidate
          && !isStranded(lease)
          && rules.mayMoveUnhealthy(lease)) {
        hung.add(member.id());
        continue;
      }
      spare += lease != null || receiving.contains(member.id()) ? 1 : 0;
      boolean isMovable = movable.contains(member.session());
      if (isMovable && waitsForDrain(member)) {
        // A member that is releasing all of its slots was not counted above, so it needs no spare.
        spare +=
            drained.isEmpty() && lease == null && releasingSessions.contains(member.session())
                ? 1
                : 0;
        drained.add(member.id());
      } else if (lease != null
          && !isStranded(lease)
          && mayLeave(member, lease, hasCandidate, isMovable)) {
        boolean hasBegun = rules.hasCounted(lease) || givingUp.contains(member.session());
        (hasBegun ? begun : others).add(member.id());
      }
    }
    Stream<String> limited =
        Stream.of(drained.stream().limit(1), begun.stream(), others.stream())
            .flatMap(ids -> ids)
            .limit(Math.max(0, spare));
    // One at a time, because each failover affects the flap budget.
    return Stream.concat(hung.stream().limit(1), limited).collect(Collectors.toSet());
  }

  /** Returns the candidates that would get slots. Up to feature level 6, all of them count. */
  private Set<String> receivingMembers() {
    return rules.forEachZone().stream()
        .flatMap(zone ->
            (rules.usesRetries()
                    ? new ShardTargets(zone).sharingMembers()
                    : rules.group().nonSyncingMembers())
                .stream().filter(zone.members()::isCandidate))
        .map(Member::id)
        .collect(Collectors.toSet());
  }

  /** A lease that only an operator can move must not hold up the members of other zones. */
  private boolean isStranded(Lease lease) {
    return rules.hasCandidatesOnlyElsewhere(rules.slotOf(lease));
  }

  /** Returns, for each session, its oldest lease that is neither revoked nor being released. */
  private Map<Long, Lease> oldestKeptLeases() {
    Map<Long, Lease> oldestKeptLeases = new HashMap<>();
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      if (lease != null && !lease.isLeaving()) {
        oldestKeptLeases.merge(
            lease.session(), lease, (one, two) -> one.epoch() < two.epoch() ? one : two);
      }
    }
    return oldestKeptLeases;
  }

  /**
   * Returns whether the member should currently hold no slots at all, and may begin to give them up
   * now.
   */
  private boolean mayLeave(
      Member member, Lease keptLease, boolean hasCandidate, boolean isMovable) {
    if (member.readiness() == MemberReadiness.UNHEALTHY) {
      return hasCandidate
          && rules.members().countCandidates(rules.members().takeover().worthFailingOver(keptLease))
              > 0
          && (rules.mayMoveUnhealthy(keptLease)
              || rules.isBlockedByFlapBudget(keptLease)
              || isObserveMode());
    }
    return isMovable && hasNegativePriority(member) && mayBeMoved(member);
  }

  /** Returns the sessions that hold at least one lease that matches the predicate. */
  private Set<Long> sessionsWith(Predicate<Lease> predicate) {
    return rules.group().leases().filter(predicate).map(Lease::session).collect(Collectors.toSet());
  }
}
