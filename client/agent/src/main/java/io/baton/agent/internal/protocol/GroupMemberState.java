package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.agent.internal.protocol.health.WorkTimeline;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.OutageTracker;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The agent's state in one group: its memberships, leases, locks, callbacks and promises. It
 * handles the inputs from other members, from the service and from the clock, and decides which
 * work starts and stops. {@link MembershipChanges} applies the coordinators' messages, and {@link
 * GroupOutbox} sends the member's.
 */
final class GroupMemberState {
  private final MemberParts parts;
  private final MemberConfig config;
  private final CoreContext context;
  private final MembershipChanges changes;
  private final GroupOutbox outbox;
  private final AssignmentReconciler reconciler;
  private final ReleaseDriver releases;
  private final LeaseSupervisor supervisor;
  private final OutageTracker outage = new OutageTracker();
  private boolean closing;
  private @Nullable Consumer<WorkState> workListener;
  private @Nullable WorkState announced;

  /** The highest epoch that this process may have heard of before it joined the group again. */
  private long forgottenEpoch;

  GroupMemberState(MemberConfig config, CoreContext context) {
    this.parts = MemberParts.create(config, context);
    this.config = config;
    this.context = context;
    this.changes = new MembershipChanges(parts);
    this.outbox = new GroupOutbox(parts, changes);
    this.reconciler = new AssignmentReconciler(parts.leases());
    this.releases = new ReleaseDriver(context, parts.leases(), parts.callbacks());
    this.supervisor = new LeaseSupervisor(parts);
  }

  boolean isDrained() {
    return parts.reportedState().isDrained();
  }

  /** Records the start of the process. */
  void onProcessStart(long now) {
    parts.promises().onProcessStart(now);
  }

  /** Records that an earlier state of this process may have known epochs up to this revision. */
  void mayHaveForgottenEpochsUpTo(long revision) {
    forgottenEpoch = revision;
  }

  // ------------------------------------------------------------------ inputs from peers

  /** Handles an active member's request for a promise not to start any lease for a while. */
  PromiseResponse onPromiseRequest(PromiseRequest request, long now) {
    String refusalReason = refusalReason(request);
    if (refusalReason != null) {
      return PromiseResponse.refused(refusalReason);
    }
    PromiseResponse promise = parts.promises().grantPromise(request.epoch(), now);
    return request.epoch() > forgottenEpoch ? promise : promise.withoutRestart();
  }

  private @Nullable String refusalReason(PromiseRequest request) {
    if (!request.peer().equals(config.member())
        || !request.incarnation().equals(config.incarnation())) {
      return "the request is for another member or incarnation";
    }
    if (closing) {
      return "closing";
    }
    if (!isQuiescent()) {
      return "the peer is active, starting or still stopping";
    }
    return parts.leases().highestUsedEpoch() > request.epoch()
        ? "the peer has been granted a later epoch: " + parts.leases().highestUsedEpoch()
        : null;
  }

  /** Requests promises from the peers if the lease is about to depend on them. */
  void requestPromises(AgentInstant now, String clusterId, RequestIds ids) {
    parts.reliance().requestPromises(now, clusterId, ids);
  }

  void onPromiseResponse(long number, PromiseResponse response, AgentInstant now) {
    parts.reliance().onResponse(number, response, now);
  }

  /**
   * Handles a suspension of the machine.
   *
   * @param unmeasured whether the length of the suspension is unknown
   */
  void onSuspension(long before, long now, boolean unmeasured) {
    parts.promises().onSuspension(before, now);
    if (unmeasured) {
      parts.timeline().onUnmeasuredPause();
      parts.memberships().all().forEach(membership -> membership.onUnmeasuredSuspension(now));
      parts.leases().requireReconfirmation(now);
      parts.reliance().onUnmeasuredSuspension(now);
      GroupMembership current = parts.memberships().current();
      parts.claims().requireReconfirmation(now, current == null ? 0 : current.margin());
    }
  }

  // ------------------------------------------------------------------ inputs from the service

  void onRestart(String reason, long now) {
    if (parts.starts().onRestart(reason, now)) {
      parts.health().onRestart(reason);
    }
  }

  void watchWork(Consumer<WorkState> listener) {
    workListener = listener;
    announced = null;
  }

  void requireSingleActive() {
    parts.singleActive().require();
  }

  void setProgress(MemberProgress next) {
    parts.reportedState().progress(next);
  }

  void setReplica(ReplicaUpdate update, long now) {
    GroupMembership current = parts.memberships().current();
    if (current != null && parts.replica().extendsDeadline(update)) {
      for (LeaseLifecycle lease : parts.leases().all()) {
        lease.start().extendTo(now + current.promoteNanos());
      }
    }
    if (parts.replica().onUpdate(update) && current != null) {
      current.reportAgain();
    }
  }

  /**
   * Releases every lease, and takes no new grants or locks. Idempotent.
   *
   * @param interruptAt the time at which work that has not stopped is interrupted
   */
  void close(long now, long interruptAt) {
    parts.claims().close();
    giveUpLeases(now, interruptAt);
  }

  /** Like {@link #close}, but the member still takes locks. */
  void giveUpLeases(long now, long interruptAt) {
    closing = true;
    outbox.onClosing();
    releases.close(now, interruptAt);
    parts.leases().relinquishAll(Cause.CLOSING, "", now);
    parts.reliance().forgoRestart(now);
  }

  /** Returns whether nothing of the service runs under the group's leases and locks. */
  boolean hasStoppedAllWork() {
    return isQuiescent() && parts.claims().isQuiescent() && !parts.claims().holdsLock();
  }

  /** Returns whether the coordinators are known to have nothing of this member. */
  boolean isUnknownToCluster() {
    return parts.memberships().all().isEmpty()
        && parts.claims().isEmpty()
        && !parts.joinAttempts().isPending();
  }

  JoinAttempts joinAttempts() {
    return parts.joinAttempts();
  }

  /** Freezes the remaining deadlines, because the agent is closed and no longer renews. */
  void closed(long now) {
    parts.leases().endAll(Cause.CLOSING, now);
  }

  /** Describes each lease and lock that is still in use. */
  List<String> describeUnfinished() {
    List<String> all = new ArrayList<>();
    for (LeaseLifecycle lease : parts.leases().all()) {
      if (lease.phase() != Phase.STOPPED) {
        all.add("slot " + lease.slot() + " of group " + config.group());
      }
    }
    parts
        .claims()
        .heldNames()
        .forEach(name -> all.add("lock " + name + " of group " + config.group()));
    return all;
  }

  /** Returns whether no callback is running or pending. */
  boolean isQuiescent() {
    return parts.isQuiescent();
  }

  // ------------------------------------------------------------------ reconciliation

  void expire(long now) {
    parts.claims().expire(now);
    parts.leases().expire(now);
    GroupMembership current = parts.memberships().current();
    if (current != null) {
      current.dropSpentTicket(now);
    }
  }

  void evaluate(long now) {
    changes.settleClaim(now);
    for (GroupMembership membership : parts.memberships().all()) {
      reconciler.reconcile(membership, now, parts.promises().expiresAt(), closing);
      parts.reliance().applyPeerLists(membership);
    }
    parts.leases().extend(now);
    parts.reliance().evaluate(now);
    if (parts.reliance().canRestart(now) && isFitToStart(now)) {
      parts.reliance().restart(now);
    }
    if (isRoleRefused()) {
      parts.leases().relinquishAll(Cause.RESIGNED, SingleActiveRule.VIOLATION, now);
    }
    parts.starts().setOnPromises(parts.reliance().isOnPromises());
    supervisor.enforceDeadlines(now);
    releases.evaluate(now);
    changes.retireEndedMembership(now);
    parts.claims().syncWithMembership(parts.memberships().current(), now);
    parts.claims().enforceDeadlines(now, context.effects());
    parts.callbacks().dispatchNext(now, parts.promises().expiresAt());
    updateHealth(now);
    announceWork();
  }

  /** Without coordinators, the member itself must check what they would check for a grant. */
  private boolean isFitToStart(long now) {
    return parts.reportedState().health().fitness().isReady()
        && now >= parts.promises().expiresAt()
        && isQuiescent();
  }

  private String misconfiguration(GroupMembership current) {
    return parts.singleActive().isViolatedBy(current.joinRevision())
        ? SingleActiveRule.VIOLATION
        : current.marginProblem();
  }

  private void updateHealth(long now) {
    GroupMembership current = parts.memberships().current();
    String problem = current == null ? "" : misconfiguration(current);
    OverdueStops.Evidence stop = releases.unfinishedStop();
    ConditionTable conditions = parts.health().conditions();
    conditions.setIf("settings", !problem.isEmpty(), Source.SERVICE, Kind.FAILING, problem);
    conditions.setIf("stop", !stop.detail().isEmpty(), Source.STOP, Kind.HUNG, stop.detail());
    parts.health().evaluate(now, closing || stop.blocksListener());
    parts.starts().settle(now);
    // The membership that listed a stopped lease may be lost, and then sends no report.
    boolean stopped = parts.timeline().update(parts.leases().all(), conditions, now);
    boolean changed = parts.reportedState().setHealth(parts.health().report());
    if ((changed || stopped) && current != null) {
      current.reportAgain();
    }
  }

  private void announceWork() {
    if (workListener == null) {
      return;
    }
    Standing standing = Objects.requireNonNullElse(changes.standing(), Standing.CLEAR);
    boolean trial = standing.provisional() || standing.rollout() == Standing.Rollout.PENDING;
    WorkState state =
        new WorkState(
            parts.leases().all().stream().anyMatch(parts.callbacks()::isStarting),
            parts.leases().hasSucceededStart(),
            parts.health().record(),
            standing.paused(),
            trial && holdsLease());
    if (!state.equals(announced)) {
      announced = state;
      workListener.accept(state);
    }
  }

  // ------------------------------------------------------------------ queries

  boolean isRoleRefused() {
    GroupMembership current = parts.memberships().current();
    return current != null && parts.singleActive().isViolatedBy(current.joinRevision());
  }

  boolean isOnPromises() {
    return parts.reliance().isOnPromises();
  }

  boolean awaitsClaim() {
    GroupMembership current = parts.memberships().current();
    return current != null && current.awaitsClaim();
  }

  MemberStatus status() {
    return new MemberStatus(
        parts.reportedState().health(),
        parts.health().fitnessWithoutPauses(),
        changes.standing(),
        parts.health().record(),
        parts.health().lastFailure(),
        isDrained(),
        parts.starts().isSetBack());
  }

  MembershipChanges changes() {
    return changes;
  }

  GroupOutbox outbox() {
    return outbox;
  }

  LeaseSupervisor supervisor() {
    return supervisor;
  }

  MemberHealthState health() {
    return parts.health();
  }

  StartTracker starts() {
    return parts.starts();
  }

  WorkTimeline timeline() {
    return parts.timeline();
  }

  LockClaims claims() {
    return parts.claims();
  }

  OutageTracker outage() {
    return outage;
  }

  MemberConfig config() {
    return config;
  }

  @Nullable GroupMembership current() {
    return parts.memberships().current();
  }

  /** Returns every lease that the agent still tracks, ordered by epoch. */
  Collection<LeaseLifecycle> leases() {
    return parts.leases().all();
  }

  /** Returns whether the member has joined, and has no lease or lock to attend to. */
  boolean isIdle() {
    GroupMembership current = parts.memberships().current();
    return current != null && !parts.holdsAnything(current);
  }

  /**
   * Returns whether the group needs no attention until an input concerns it or its deadline has
   * passed, as long as acknowledgements cover it with the given entry. A keepalive then has nothing
   * to carry or repeat for it.
   */
  boolean isSteady(Coverage coverage, long now) {
    GroupMembership current = parts.memberships().current();
    return current != null
        && !closing
        && parts.memberships().all().size() == 1
        && current.isSteady(coverage, now)
        && coverage.drained() == isDrained()
        && parts.claims().isEmpty()
        && parts.claims().isQuiescent()
        && parts.callbacks().isIdle()
        && parts.leases().all().stream().allMatch(lease -> isSteady(lease, current))
        && !parts.reliance().followsLease()
        && !parts.reportedState().hasUnsentProgress()
        && parts.health().nextWake(now) == NanoTimes.NEVER
        && !hasUnreportedFailure();
  }

  private boolean isSteady(LeaseLifecycle lease, GroupMembership current) {
    return lease.phase() == Phase.ACTIVE
        && lease.hasStartSucceeded()
        && !lease.isReleaseRequested()
        && lease.membership() == current
        && lease.expiryTime() == current.deadline()
        && releases.nextWake(lease) == NanoTimes.NEVER;
  }

  /** Returns the deadline of the current membership, which must exist. */
  long deadline() {
    return Objects.requireNonNull(parts.memberships().current()).deadline();
  }

  /** Returns the timing that the membership needs, or null if there is no membership. */
  @Nullable SessionTiming timing() {
    GroupMembership current = parts.memberships().current();
    return current == null ? null : current.timing(parts.holdsAnything(current));
  }

  /** Returns the longest demote deadline of the membership and its leases, or 0 without them. */
  long longestDemoteNanos() {
    GroupMembership current = parts.memberships().current();
    long longest = current == null ? 0 : current.demoteNanos();
    for (LeaseLifecycle lease : parts.leases().all()) {
      longest = Math.max(longest, lease.demoteNanos());
    }
    return longest;
  }

  /**
   * Returns whether the leader may take a lease of this member for working, although its service is
   * unhealthy or has given it up (protocol rule 28).
   */
  boolean hasUnreportedFailure() {
    GroupMembership current = parts.memberships().current();
    Assignment assignment = current == null ? null : current.assignment();
    return assignment != null
        && parts
            .leases()
            .hasUnreportedFailure(
                assignment,
                parts.reportedState().health().fitness().isUnhealthy()
                    && !parts.reportedState().readinessDelivery().isDelivered());
  }

  /** Returns whether the member holds a lease that a late reconnection would cost it. */
  boolean holdsLease() {
    return parts.leases().holdsAny();
  }

  /**
   * Returns the next time at which something is due without a message. Outgoing messages count only
   * if they can be sent.
   */
  long nextWake(long now, boolean canSend) {
    long wake = Math.min(parts.health().nextWake(now), parts.claims().nextWake());
    wake = Math.min(wake, parts.reliance().nextRequestAt(now));
    if (canSend && outbox.mayJoin(now)) {
      wake = Math.min(wake, parts.joinAttempts().nextWake());
    }
    for (GroupMembership membership : parts.memberships().all()) {
      if (canSend && membership.nextReport() > now) {
        wake = Math.min(wake, membership.nextReport());
      }
    }
    for (LeaseLifecycle lease : parts.leases().all()) {
      wake = Math.min(wake, nextWake(lease, now));
      wake = Math.min(wake, releases.nextWake(lease));
    }
    return wake;
  }

  private long nextWake(LeaseLifecycle lease, long now) {
    OverrunEscalation escalation = lease.escalation();
    if (escalation != null) {
      return escalation.nextWake();
    }
    long start = parts.starts().nextWake(lease, now);
    return switch (lease.phase()) {
      case WAITING ->
          now < parts.promises().expiresAt()
              ? Math.min(parts.promises().expiresAt(), start)
              : start;
      case STARTING, ACTIVE, STOPPING -> Math.min(start, parts.leases().nextExpiry(lease, now));
      case STOPPED -> NanoTimes.NEVER;
    };
  }
}
