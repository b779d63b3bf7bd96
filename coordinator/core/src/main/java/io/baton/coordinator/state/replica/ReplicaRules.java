package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the copies of a group with replication that all feature levels share: which
 * positions are fresh, and when a planned move returns to its holder. {@link SafeCopies} decides
 * which copies may be promoted. An instance is valid until the state changes.
 */
public abstract sealed class ReplicaRules permits SafeCopies, Level3ReplicaRules {
  private final ClusterState state;
  final Group group;
  final ReplicatedData data;
  public final boolean synchronous;
  private final Predicate<Member> allowedByAgreement;

  ReplicaRules(
      ClusterState state, Group group, ReplicatedData data, Predicate<Member> allowedByAgreement) {
    this.state = state;
    this.group = group;
    this.data = data;
    this.allowedByAgreement = allowedByAgreement;
    this.synchronous = ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS;
  }

  /** Returns the rules of the cluster's feature level, or null if the group has no replication. */
  public static @Nullable ReplicaRules of(
      ClusterState state, Group group, Predicate<Member> allowedByAgreement) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return null;
    }
    return state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        ? new SafeCopies(state, group, data, allowedByAgreement)
        : new Level3ReplicaRules(state, group, data, allowedByAgreement);
  }

  /** Returns the rule that excludes the member's copy regardless of other copies, or null. */
  public abstract @Nullable FailoverRule exclusionRule(Member member);

  /**
   * Returns the rule that excludes the member's copy because of the other copies, or null.
   *
   * @param promotable the members that no other rule excludes
   */
  public abstract @Nullable FailoverRule comparisonRule(Member member, List<Member> promotable);

  /** Returns whether promoting the member may pass over a copy that only the floor excludes. */
  public boolean mayBeBehind(Member member, Member excluded) {
    return false;
  }

  /** Orders members from the worst to the best copy. */
  public abstract Comparator<Member> byPosition();

  /**
   * Returns whether the intended successor can be granted the slot before the others have reported.
   */
  public abstract boolean needsNoComparison(Member target, boolean named);

  abstract boolean isOutOfSync(Member member);

  abstract boolean exceedsMaxLag(Member member);

  /** Returns how much a promotion of the member would discard, or empty if that is unknown. */
  public abstract OptionalLong lag(Member member);

  public ReplicatedData data() {
    return data;
  }

  /**
   * Returns whether the rules for copies are skipped for this member. That is so if an operator has
   * accepted the loss, or if the records are unverified, which blocks the grant instead.
   */
  public boolean isExempt(Member member) {
    return isLossAccepted(member) || data.succession().unverified();
  }

  boolean isLossAccepted(Member member) {
    return data.succession().acceptedMembership() == member.joinRevision();
  }

  /**
   * Returns whether the member has responded to the position request, with or without a position.
   */
  boolean hasResponded(Member member) {
    return data.replica(member.id()).reportOf(member).positionRequest()
        >= data.succession().positionRequest();
  }

  boolean hasFreshPosition(Member member) {
    return hasResponded(member) && data.replica(member.id()).reportOf(member).hasData();
  }

  public boolean hasLatestLineage(Member member) {
    return data.replica(member.id()).lineage() == data.lineages().latest().epoch();
  }

  /**
   * Returns the position at which the previous holder stopped, or null if the slot is held or fails
   * over.
   */
  @Nullable FinalPosition finalPosition() {
    return group.hasLeases() ? null : data.succession().finalPosition();
  }

  boolean hasReachedFinalPosition(Member member) {
    FinalPosition last = finalPosition();
    return last != null && last.isReachedBy(data.replica(member.id()), data.lineages());
  }

  /**
   * Returns the holder that a planned move has stopped, or null if that member or its data is gone.
   */
  @Nullable Member formerHolder() {
    FinalPosition last = finalPosition();
    Member former = last == null || !last.isPlanned() ? null : group.member(last.lease().member());
    return former != null && hasReachedFinalPosition(former) ? former : null;
  }

  /**
   * Returns whether only copies with all of the previous holder's writes are candidates. After the
   * deadline, an asynchronous group keeps waiting while the former holder has those writes. A
   * synchronous group does not wait for the former holder, because the in-sync set has every
   * acknowledged write.
   */
  boolean isFinalPositionRequired() {
    FinalPosition last = finalPosition();
    boolean known = last != null && last.offset().isPresent();
    boolean catchingUp = known && isPending(PendingDelay.Kind.CATCH_UP);
    Member former = formerHolder();
    if (former == null) {
      return catchingUp;
    }
    if (!synchronous) {
      return true;
    }
    return known
        && former.readiness() != MemberReadiness.UNHEALTHY
        && (catchingUp || (canReturnTo(former) && !former.startFailed()));
  }

  /**
   * Returns whether the former holder can take its lease back now. It may fail its checks because
   * it has just stopped. It may also be drained, unless the group is allowed to have no active
   * member.
   */
  boolean canReturnTo(Member former) {
    GroupSpec spec = group.info().spec();
    boolean unwanted =
        MemberRules.isDrained(state, group, former) || spec.preference().priority(former) < 0;
    boolean ready =
        former.readiness() == MemberReadiness.READY
            || (former.readiness() == MemberReadiness.UNHEALTHY && !former.startFailed());
    return ready
        && !new TakeoverRules(state, group).hangs(former)
        && allowedByAgreement.test(former)
        && hasFreshPosition(former)
        && !ignoresMinInSync(former)
        && !isOutOfSync(former)
        && !exceedsMaxLag(former)
        && (!unwanted || spec.minActive() > 0 || wasAborted());
  }

  /** Returns whether the member's agent would acknowledge writes with too few copies. */
  boolean ignoresMinInSync(Member member) {
    return group.info().spec().setting(GroupSetting.MIN_IN_SYNC) > 1
        && data.replica(member.id()).reportOf(member).reportedDetails() == null;
  }

  private boolean wasAborted() {
    FinalPosition last = finalPosition();
    return last != null && last.lease().leavingCause() == ChangeCause.HANDOVER_ABORTED;
  }

  boolean isPending(PendingDelay.Kind kind) {
    return state.pendingDelay(PendingDelay.keyOf(data.group(), kind, 0)) != null;
  }
}
