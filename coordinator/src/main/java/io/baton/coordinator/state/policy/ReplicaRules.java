package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.FinalPosition;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose copy of the data may be promoted in a group with replication. An instance is valid
 * until the state changes.
 */
public final class ReplicaRules {
  private final ClusterState state;
  private final Group group;
  private final ReplicatedData data;
  private final boolean synchronous;
  private final Predicate<Member> allowedByAgreement;

  ReplicaRules(
      ClusterState state, Group group, ReplicatedData data, Predicate<Member> allowedByAgreement) {
    this.state = state;
    this.group = group;
    this.data = data;
    this.allowedByAgreement = allowedByAgreement;
    this.synchronous = ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS;
  }

  public ReplicatedData data() {
    return data;
  }

  /** Returns the replication rule that excludes the member, or null if there is none. */
  public @Nullable FailoverRule exclusionRule(Member member) {
    ReplicaRecord replica = data.replica(member.id());
    if (!replica.reportOf(member).hasData()) {
      return FailoverRule.NO_POSITION;
    }
    if (isLossAccepted(member) || data.succession().unverified()) {
      return null;
    }
    if (!hasFreshPosition(member)) {
      return FailoverRule.STALE_POSITION;
    }
    if (isOutOfSync(member)) {
      return FailoverRule.NOT_IN_SYNC;
    }
    if (!synchronous && replica.lineage() == 0) {
      boolean knownCopyExists =
          data.replicas().values().stream().anyMatch(each -> each.lineage() != 0);
      return knownCopyExists ? FailoverRule.UNKNOWN_DATA : null;
    }
    if (isFinalPositionRequired() && !hasReachedFinalPosition(member)) {
      return FailoverRule.BEHIND_FINAL_POSITION;
    }
    return exceedsMaxLag(member) ? FailoverRule.LAGS : null;
  }

  /**
   * A copy at the final position lacks no writes, unless there has been a later grant: a successor
   * can acknowledge writes and then fail without ever reporting that it has started.
   */
  private boolean exceedsMaxLag(Member member) {
    FinalPosition last = finalPosition();
    boolean complete =
        last != null
            && last.lease().epoch() == data.lineages().latest().epoch()
            && hasReachedFinalPosition(member);
    return !synchronous
        && !complete
        && lag(member).orElse(Preference.ANY_LAG) > group.info().spec().preference().maxLag();
  }

  /** Returns how much the member lacks of the latest primary's log, or empty if that is unknown. */
  public OptionalLong lag(Member member) {
    return data.lag(data.replica(member.id()));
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

  private boolean hasFreshPosition(Member member) {
    return hasResponded(member) && data.replica(member.id()).reportOf(member).hasData();
  }

  /** Before the first grant no write has been acknowledged, so no member is out of sync. */
  boolean isOutOfSync(Member member) {
    if (!synchronous || data.lineages().latest().epoch() == 0) {
      return false;
    }
    boolean lacksConfirmedWrites =
        !group.hasLeases()
            && hasFreshPosition(member)
            && data.replica(member.id()).offset() < data.inSync().offset();
    return lacksConfirmedWrites || !data.inSync().contains(member.id());
  }

  boolean hasLatestLineage(Member member) {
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
        && allowedByAgreement.test(former)
        && hasFreshPosition(former)
        && !isOutOfSync(former)
        && !exceedsMaxLag(former)
        && (!unwanted || spec.minActive() > 0 || wasAborted());
  }

  private boolean wasAborted() {
    FinalPosition last = finalPosition();
    return last != null && last.lease().leavingCause() == ChangeCause.HANDOVER_ABORTED;
  }

  boolean isPending(PendingDelay.Kind kind) {
    return state.pendingDelay(PendingDelay.keyOf(data.group(), kind, 0)) != null;
  }
}
