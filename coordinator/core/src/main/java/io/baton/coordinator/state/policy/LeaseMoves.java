package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.decision.ObsoleteReleases;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to take a lease from a holder that could keep it, because an operator or the spec
 * requires the move, or because a healthier or more preferred member is available.
 *
 * <p>Automatic moves in a group happen one at a time, so that no member is planned as the next
 * holder of two slots. Moves also respect {@code min-active}: a lease is taken only if another
 * member can take over, or if enough other members are active.
 *
 * <p>Candidates are compared with all slots that need a new holder. If one standby counted for two
 * slots, each move would look safe, but the group would stay below {@code min-active}. A member
 * that has failed to start gets no failback, which would stop a working holder again and again.
 */
public final class LeaseMoves {
  private final GroupRules rules;
  private final Placement placement;

  public LeaseMoves(GroupRules rules) {
    this.rules = rules;
    this.placement = new Placement(rules);
  }

  /**
   * Returns the events of the next move, if any. An operator's switchover precedes automatic moves.
   */
  public List<Event> next() {
    Event move = withdrawal();
    move = move != null ? move : findFirstMove(this::moveIfSurplus);
    if (move != null) {
      return List.of(move);
    }
    List<Event> switchover = findFirstMove(this::beginPlannedSwitchover);
    if (switchover != null) {
      return switchover;
    }
    move = automaticMove();
    return move == null ? List.of() : List.of(move);
  }

  private @Nullable Event automaticMove() {
    int moving = rules.countMovingSlots();
    if (moving == 0) {
      return findFirstMove((slot, lease) -> inZoneOf(slot).moveIfRequired(slot, lease));
    }
    // A graceful release can take hours, and must not delay the failover of another slot.
    return moving == rules.releasingLeases().size()
        ? findFirstMove((slot, lease) -> inZoneOf(slot).moveIfUnhealthy(slot, lease))
        : null;
  }

  private LeaseMoves inZoneOf(Slot slot) {
    return new LeaseMoves(rules.forSlot(slot));
  }

  /**
   * Returns the next release request to withdraw for lack of a successor, or null. Requests are
   * withdrawn one at a time, because each withdrawal makes one more member active.
   */
  private @Nullable Event withdrawal() {
    boolean tooFew =
        !rules.releasingLeases().isEmpty() && rules.countActive() < rules.spec().minActive();
    return tooFew
        ? ObsoleteReleases.withoutSuccessor(rules, this::lacksCandidate).findFirst().orElse(null)
        : null;
  }

  private boolean lacksCandidate(Lease lease) {
    return rules.forSlot(rules.slotOf(lease)).members().countCandidates(successorsOf(lease)) == 0;
  }

  /**
   * A reason to take a lease. It returns the resulting move, or null if the reason does not apply.
   */
  private interface Reason<T> {
    @Nullable T of(Slot slot, Lease lease);
  }

  private <T> @Nullable T findFirstMove(Reason<T> reason) {
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      T move = lease == null || lease.isLeaving() ? null : reason.of(slot, lease);
      if (move != null) {
        return move;
      }
    }
    return null;
  }

  private @Nullable Event moveIfRequired(Slot slot, Lease lease) {
    Member holder = rules.group().holder(lease);
    Event unused = holder == null || holder.wantsRole() ? null : moveUnused(lease);
    if (unused != null) {
      return unused;
    }
    if (holder == null
        || lease.isPinned()
        || rules.members().takeover().isAboutToConfirm(lease)
        || awaitsFollower()) {
      return moveIfUnhealthy(slot, lease);
    }
    if (rules.members().mayBeTakenByDrain(holder)) {
      return mayGiveUp(slot, lease) ? evict(lease, holder, ChangeCause.DRAINED) : null;
    }
    if (rules.preference().priority(holder) < 0) {
      return mayGiveUp(slot, lease) ? evict(lease, holder, ChangeCause.SPEC_CHANGED) : null;
    }
    if (holder.readiness() == MemberReadiness.UNHEALTHY) {
      return moveUnhealthy(slot, lease, holder);
    }
    return failback(slot, lease, holder);
  }

  /** Moves a role that its holder does not use to any member that asks for it. */
  private @Nullable Event moveUnused(Lease lease) {
    Member target =
        !lease.isPinned() && rules.mayMoveAutomatically() && hasSuccessor(rules.slotOf(lease))
            ? placement.bestSpareCandidate(lease.slot(), Member::wantsRole)
            : null;
    return target == null
        ? null
        : LeaseTerminations.move(rules.group(), lease, ChangeCause.ROLE_UNUSED, target.id());
  }

  /** Returns the members to which a drain may move the lease. Any will do in a failover. */
  private Predicate<Member> successorsOf(Lease lease) {
    Member holder = rules.group().holder(lease);
    return holder != null && holder.readiness() == MemberReadiness.UNHEALTHY
        ? member -> true
        : rules.members().takeover().worthStopping(lease);
  }

  /**
   * Returns whether a planned move would fail, because no candidate replicates from the holder yet.
   */
  private boolean awaitsFollower() {
    MemberRules members = rules.members();
    return members.replicas() != null
        && rules.countActive() <= rules.spec().minActive()
        && rules.group().nonSyncingMembers().stream()
            .noneMatch(member -> members.isCandidate(member) && members.canCatchUp(member));
  }

  private @Nullable Event moveIfUnhealthy(Slot slot, Lease lease) {
    Member holder = rules.group().holder(lease);
    return holder != null && holder.readiness() == MemberReadiness.UNHEALTHY
        ? moveUnhealthy(slot, lease, holder)
        : null;
  }

  /**
   * Begins to move a lease away from its holder. If the holder would lose the lease anyway for
   * being unhealthy, the lease is revoked without waiting for a graceful release.
   */
  private Event evict(Lease lease, Member holder, ChangeCause cause) {
    return holder.readiness() == MemberReadiness.UNHEALTHY && rules.mayMoveUnhealthy(lease)
        ? LeaseTerminations.revoke(lease, cause, "", "")
        : LeaseTerminations.move(rules.group(), lease, cause, "");
  }

  /**
   * Removes the lease of a slot that the spec no longer has. An active holder keeps it until enough
   * other members are active.
   */
  private @Nullable Event moveIfSurplus(Slot slot, Lease lease) {
    return isSurplus(slot)
            && !lease.isPinned()
            && ((!lease.started() && !rules.isRecovering(lease)) || areEnoughOthersActive(lease))
        ? LeaseTerminations.move(rules.group(), lease, ChangeCause.SPEC_CHANGED, "")
        : null;
  }

  private boolean isSurplus(Slot slot) {
    return rules.isSurplus(slot.index());
  }

  private @Nullable List<Event> beginPlannedSwitchover(Slot slot, Lease lease) {
    Slot.Planned switchover = slot.planned();
    if (switchover == null || isSurplus(slot)) {
      return null;
    }
    Member best = placement.bestSpareCandidate(slot.index());
    Member target =
        switchover.to().isEmpty()
            ? placement.switchoverTarget(lease, switchover.force())
            : rules.group().member(switchover.to());
    return best != null && target != null && rules.members().isCandidate(target)
        ? LeaseTerminations.switchover(rules.group(), lease, target, switchover.force())
        : null;
  }

  private boolean mayGiveUp(Slot slot, Lease lease) {
    return hasSuccessor(slot, successorsOf(lease)) || areEnoughOthersActive(lease);
  }

  /** Other holders that hang do not count, or a drain could stop the last member that works. */
  private boolean areEnoughOthersActive(Lease lease) {
    long hung =
        rules
            .group()
            .leases()
            .filter(other -> other.slot() != lease.slot() && other.started() && !other.isLeaving())
            .map(rules.group()::holder)
            .filter(rules.members().takeover()::hangs)
            .count();
    return rules.countActive() - hung > rules.spec().minActive();
  }

  /**
   * Returns whether another member can take the slot without the group ending up with fewer active
   * members. If too few members are active, each blocked free slot also needs a candidate.
   */
  private boolean hasSuccessor(Slot slot) {
    return hasSuccessor(slot, member -> true);
  }

  private boolean hasSuccessor(Slot slot, Predicate<Member> selected) {
    GroupSpec spec = rules.spec();
    if (spec.mode().hasSlotPerMember() || isSurplus(slot)) {
      return false;
    }
    int candidates = rules.members().countCandidates(selected);
    boolean enough = rules.countActive() + candidates > spec.minActive();
    long reserved =
        rules.releasingLeases().stream()
            .filter(Lease::needsNewHolder)
            .map(rules::slotOf)
            .filter(rules::competesForCandidates)
            .count();
    return candidates > rules.countFreeSlots() + reserved || (candidates > 0 && enough);
  }

  /**
   * Handles a lease whose holder is unhealthy. In an all-active group no member takes over, so the
   * lease is revoked only if enough other members are active.
   */
  private @Nullable Event moveUnhealthy(Slot slot, Lease lease, Member holder) {
    boolean replaceable =
        rules.spec().mode().hasSlotPerMember()
            ? areEnoughOthersActive(lease)
            : hasSuccessor(slot, rules.members().takeover().worthFailingOver(lease));
    if (!replaceable || rules.isRecovering(lease)) {
      return null;
    }
    if (rules.mayMoveUnhealthy(lease)) {
      return LeaseTerminations.revoke(lease, ChangeCause.UNHEALTHY, "", holder.readinessDetail());
    }
    if (rules.isBlockedByFlapBudget(lease)) {
      return new GroupEvent.GroupFlapping(lease.group());
    }
    boolean observed = rules.spec().failover().kind() == FailoverPolicy.Kind.OBSERVE;
    return observed && !rules.isPaused() && slot.withheldRevision() == 0
        ? SlotGrant.withheld(
            slot, lease.member(), ChangeCause.UNHEALTHY, placement.chooseIgnoringBlocks(slot))
        : null;
  }

  private @Nullable Event failback(Slot slot, Lease lease, Member holder) {
    if (rules.spec().failover().failback() != FailoverPolicy.Failback.PREFERRED
        || !lease.started()
        || lease.ordered()
        || !hasSuccessor(slot)
        || !rules.mayMoveAutomatically()) {
      return null;
    }
    Member preferred = placement.mostPreferred(slot.index(), holder);
    return preferred != null
            && rules.members().canCatchUp(preferred)
            && placement.comparePreference(preferred, holder) < 0
        ? LeaseTerminations.move(rules.group(), lease, ChangeCause.FAILBACK, preferred.id())
        : null;
  }
}
