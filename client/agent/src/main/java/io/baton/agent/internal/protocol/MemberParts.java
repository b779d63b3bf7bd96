package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.health.WorkTimeline;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaReporting;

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
    MemberHealthState health,
    StartTracker starts,
    WorkTimeline timeline,
    LockClaims claims) {

  static MemberParts create(MemberConfig config, CoreContext context) {
    LeaseTable leases = new LeaseTable(config.group(), context);
    CallbackQueue callbacks = new CallbackQueue(context, leases, config.batched());
    MemberHealthState health = new MemberHealthState(leases, config.readiness());
    return new MemberParts(
        config,
        context,
        new JoinAttempts(config, context),
        new GroupMemberships(),
        leases,
        callbacks,
        new PeerReliance(config, context, leases),
        new GivenPromises(context.durations()),
        new ReportedState(health.report()),
        new ReplicaReporting(),
        new SingleActiveRule(),
        health,
        new StartTracker(context.work(), leases, callbacks, health, config.trialNanos()),
        new WorkTimeline(context.work(), context.pauses()),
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
