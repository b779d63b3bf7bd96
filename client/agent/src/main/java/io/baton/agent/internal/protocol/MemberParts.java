package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaReporting;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;

/**
 * The state of one member, which {@link GroupMemberState}, {@link MembershipChanges} and {@link
 * GroupOutbox} share.
 */
record MemberParts(
    MemberConfig config,
    CoreContext context,
    JoinAttempts joinAttempts,
    GroupMemberships memberships,
    LeaseTable leases,
    CallbackQueue callbacks,
    PeerReliance reliance,
    GivenPromises promises,
    ReportedState reportedState,
    ReplicaReporting replica,
    SingleActiveRule singleActive,
    StartConfirmation confirmation,
    LockClaims claims) {

  static MemberParts create(MemberConfig config, CoreContext context) {
    LeaseTable leases = new LeaseTable(config.group(), context);
    return new MemberParts(
        config,
        context,
        new JoinAttempts(config, context),
        new GroupMemberships(),
        leases,
        new CallbackQueue(context, leases, config.batched()),
        new PeerReliance(config, context, leases),
        new GivenPromises(context.durations()),
        new ReportedState(config.readiness()),
        new ReplicaReporting(),
        new SingleActiveRule(),
        new StartConfirmation(config.trialNanos()),
        new LockClaims(config.group()));
  }

  /** Returns whether no callback is running or pending. */
  boolean isQuiescent() {
    return callbacks.isIdle() && leases.areAllStopped();
  }

  boolean holdsAnything(GroupMembership membership) {
    return claims.isInUse() || leases.hasAnyOf(membership);
  }
}
