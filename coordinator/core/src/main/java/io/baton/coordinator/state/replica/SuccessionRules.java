package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.MemberRules;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long the free slot of a group with replication waits for its members, and when it
 * returns to its former holder. Each wait for a member is bounded by a {@link PendingDelay}, which
 * survives a leader change. An instance is valid until the state changes.
 */
public final class SuccessionRules {
  private final Group group;
  private final Slot slot;
  private final MemberRules members;
  private final ReplicaRules replicas;

  public SuccessionRules(Group group, Slot slot, MemberRules members, ReplicaRules replicas) {
    this.group = group;
    this.slot = slot;
    this.members = members;
    this.replicas = replicas;
  }

  /** Returns the replication rule that blocks the grant, or null if there is none. */
  public @Nullable FailoverRule blockingRule() {
    Member target = group.member(target());
    boolean eligible = target != null && isEligibleTarget(target);
    if (target != null && eligible && replicas.isLossAccepted(target)) {
      return null;
    }
    if (replicas.data().succession().unverified()) {
      return FailoverRule.DATA_UNVERIFIED;
    }
    if (target != null && eligible && replicas.needsNoComparison(target, isApproved())) {
      return null;
    }
    if (awaitedPosition() != null) {
      return FailoverRule.CATCHING_UP;
    }
    if (replicas.isPending(PendingDelay.Kind.GATHER) && isLatestPrimaryMissing()) {
      return FailoverRule.GATHERING;
    }
    return replicas.isPending(PendingDelay.Kind.POSITIONS)
            && group.members().values().stream().anyMatch(this::owesPosition)
        ? FailoverRule.AWAITING_POSITIONS
        : null;
  }

  /** Returns whether the copy with the latest writes is absent, or is still starting. */
  private boolean isLatestPrimaryMissing() {
    String latest = replicas.data().lineages().latest().primary();
    Member primary = group.member(latest);
    return replicas.data().replica(latest).lineage() != 0
        && (primary == null
            || primary.readiness() == MemberReadiness.SYNCING
            || !replicas.hasResponded(primary));
  }

  /**
   * Returns the intended next holder, which is the former one after an abort, or an empty string.
   */
  public String target() {
    Member former = replicas.formerHolder();
    return former != null && followsAbort() ? former.id() : slot.target();
  }

  private boolean followsAbort() {
    Slot.Handover handover = slot.handover();
    return handover != null && handover.followsAbort();
  }

  private boolean isEligibleTarget(Member target) {
    if (followsAbort()) {
      return canReturnTo(target);
    }
    return isApproved() ? members.mayBeNamed(target) : members.isCandidate(target);
  }

  private boolean isApproved() {
    Slot.Handover handover = slot.handover();
    return handover != null && handover.approved();
  }

  private boolean canReturnTo(Member former) {
    return replicas.canReturnTo(former)
        && !members.isBehind(former)
        && !members.mayBeBehind(former);
  }

  /**
   * A member with a copy is awaited even if it is not ready, because it may still be trying to
   * follow the failed primary.
   */
  private boolean owesPosition(Member member) {
    return (member.readiness() == MemberReadiness.READY
            || replicas.data().replica(member.id()).hasData())
        && mayBecomeCandidate(member)
        && !replicas.hasResponded(member);
  }

  private boolean mayBecomeCandidate(Member member) {
    return !members.isDrained(member)
        && group.info().spec().preference().priority(member) >= 0
        && members.isAllowedByAgreement(member)
        && !replicas.isOutOfSync(member);
  }

  /**
   * Returns the position that the slot waits for a successor to reach, or null if it does not wait.
   */
  public @Nullable FinalPosition awaitedPosition() {
    FinalPosition last = replicas.finalPosition();
    return last != null
            && replicas.isPending(PendingDelay.Kind.CATCH_UP)
            && isSuccessorExpected(last)
        ? last
        : null;
  }

  private boolean isSuccessorExpected(FinalPosition last) {
    Member target = group.member(target());
    if (target != null && followsAbort()) {
      return !isEligibleTarget(target);
    }
    if (last.offset().isEmpty() || !replicas.isFinalPositionRequired()) {
      return false;
    }
    if (target != null && mayBecomeCandidate(target) && members.isInAllowedZone(target)) {
      return !isEligibleTarget(target);
    }
    return successors(last.lease().member()).noneMatch(members::isCandidate)
        && successors(last.lease().member()).anyMatch(this::mayBecomeCandidate);
  }

  private Stream<Member> successors(String former) {
    return group.members().values().stream()
        .filter(member -> !member.id().equals(former) && !member.startFailed())
        .filter(members::isInAllowedZone);
  }

  /**
   * Returns the former holder if the move was aborted or no successor qualifies, and null
   * otherwise.
   */
  public @Nullable Member returningHolder() {
    Member former = replicas.formerHolder();
    if (former == null || !canReturnTo(former) || !members.isInAllowedZone(former)) {
      return null;
    }
    // Members whose promotions have failed take turns, so that none of them blocks the others.
    Stream<Member> rivals =
        former.startFailed()
            ? group.members().values().stream()
                .filter(member ->
                    !member.startFailed() || member.yieldedRevision() < former.yieldedRevision())
            : successors(former.id())
                .filter(
                    member -> member.id().equals(target()) || !members.isLastResortReplica(member));
    return followsAbort() || rivals.noneMatch(members::isCandidate) ? former : null;
  }

  /** Returns the lease that a planned move took from this member, or null if there is none. */
  public @Nullable Lease leaseTakenFrom(Member member) {
    FinalPosition last = replicas.finalPosition();
    return last != null && member.equals(replicas.formerHolder()) ? last.lease() : null;
  }
}
