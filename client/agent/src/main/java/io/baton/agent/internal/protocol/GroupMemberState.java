package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.OutageTracker;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaReporting;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.stream.StreamState;
import io.baton.agent.internal.protocol.takeover.Candidacy;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.ReportedObstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The agent's state in one group: its memberships, leases, locks, callbacks and promises. It
 * handles the inputs from the cluster, from other members, from the service and from the clock, and
 * decides which messages to send.
 */
final class GroupMemberState {
  private final MemberConfig config;
  private final CoreContext context;
  private final JoinAttempts joinAttempts;
  private final CallbackQueue callbacks;
  private final ReleaseDriver releases;
  private final LeaseTable leases;
  private final AssignmentReconciler reconciler;
  private final PeerReliance reliance;
  private final GivenPromises promises;
  private final GroupMemberships memberships = new GroupMemberships();
  private final ReportedState reportedState;
  private final ReplicaReporting replica = new ReplicaReporting();
  private final SingleActiveRule singleActive = new SingleActiveRule();
  private final StartConfirmation confirmation;
  private final LeaseSupervisor supervisor;
  private final LockClaims claims;
  private final OutageTracker outage = new OutageTracker();

  /** The later parts of a split report, for which the stream has had no room yet. */
  private final Queue<OutboundMessage.Report> unsentParts = new ArrayDeque<>(0);

  private @Nullable Assignment earlyAssignment;
  private @Nullable Standing standing;
  private long demoteNanos = GroupMembership.DEFAULT_DEMOTE_NANOS;
  private boolean closing;

  /** Whether the service has left the group, so that only the membership remains to be ended. */
  private boolean detached;

  private boolean leaveDue;

  /** The highest epoch that this process may have heard of before it joined the group again. */
  private long forgottenEpoch;

  /** Whether a membership has ended, of which the service is not told while it has a claim. */
  private boolean endUnannounced;

  GroupMemberState(MemberConfig config, CoreContext context) {
    this.config = config;
    this.context = context;
    this.joinAttempts = new JoinAttempts(config, context);
    this.leases = new LeaseTable(config.group(), context);
    this.reconciler = new AssignmentReconciler(leases);
    this.reliance = new PeerReliance(config, context, leases);
    this.callbacks = new CallbackQueue(context.effects(), leases, config.batched());
    this.releases = new ReleaseDriver(context, leases, callbacks);
    this.promises = new GivenPromises(context.durations());
    this.reportedState = new ReportedState(config.readiness());
    this.confirmation = new StartConfirmation(config.trialNanos());
    this.supervisor = new LeaseSupervisor(context, leases, callbacks, reportedState, confirmation);
    this.claims = new LockClaims(config.group());
  }

  boolean isDrained() {
    return reportedState.isDrained();
  }

  long demoteNanos() {
    return demoteNanos;
  }

  /** Records the start of the process. */
  void onProcessStart(long now) {
    promises.onProcessStart(now);
  }

  /** Records that an earlier state of this process may have known epochs up to this revision. */
  void mayHaveForgottenEpochsUpTo(long revision) {
    forgottenEpoch = revision;
  }

  // ------------------------------------------------------------------ inputs from the cluster

  void completeSet(List<Assignment> assignments, long now) {
    for (GroupMembership membership : memberships.all()) {
      if (find(assignments, membership.joinRevision()) == null) {
        lose(membership, now);
      }
    }
    retireEndedMembership(now);
    for (Assignment assignment : assignments) {
      promises.onAssignment(assignment.peers());
      GroupMembership membership = memberships.find(assignment.joinRevision());
      if (membership != null) {
        applyAssignment(membership, assignment, now);
      } else if (assignment.ended() == null) {
        applyAssignment(
            beginMembership(assignment.joinRevision(), assignment.timing().ttlMillis(), now),
            assignment,
            now);
      } else {
        trackEndedMembership(assignment);
      }
    }
  }

  private static @Nullable Assignment find(List<Assignment> assignments, long joinRevision) {
    for (Assignment assignment : assignments) {
      if (assignment.joinRevision() == joinRevision) {
        return assignment;
      }
    }
    return null;
  }

  /**
   * Handles an assignment. One that arrives before the response to its join is kept until the
   * membership is known.
   */
  void assignment(Assignment assignment, long now) {
    promises.onAssignment(assignment.peers());
    GroupMembership membership = memberships.find(assignment.joinRevision());
    if (membership != null) {
      applyAssignment(membership, assignment, now);
    } else if (assignment.ended() != null && !assignment.leases().isEmpty()) {
      trackEndedMembership(assignment);
    } else {
      earlyAssignment = assignment;
    }
  }

  private void applyAssignment(GroupMembership membership, Assignment assignment, long now) {
    leaveDue = true;
    reliance.forgoRestart(now);
    if (assignment.ended() != null && assignment.leases().isEmpty()) {
      lose(membership, now);
      return;
    }
    membership.applyAssignment(assignment);
    if (detached || membership != memberships.current() || assignment.ended() != null) {
      return;
    }
    demoteNanos = membership.demoteNanos();
    standing = assignment.standing();
    if (reportedState.obstacle().isPresent() && standing.obstacle() == Obstacle.NONE) {
      membership.reportAgain(); // The coordinators have yet to record the obstacle.
    }
    singleActive.onAssignment(assignment.joinRevision(), assignment.maxActive());
    if (reportedState.checks(assignment.checks())) {
      context.effects().checksChanged(config.group(), assignment.checks());
    }
    if (replica.onAssignment(assignment)) {
      membership.reportAgain();
    }
    context.effects().maxSilenceAssigned(config.group(), assignment.timing().maxSilenceMillis());
    context.effects().replicationAssigned(config.group(), assignment.replication());
    if (!assignment.requestedJobs().isEmpty()) {
      context.effects().jobsRequested(config.group(), assignment.requestedJobs());
    }
  }

  /**
   * Tracks a membership that ended before the agent learned of it, because the cluster still waits
   * for its leases to be reported as stopped.
   */
  private void trackEndedMembership(Assignment assignment) {
    GroupMembership membership =
        newMembership(assignment.joinRevision(), assignment.timing().ttlMillis());
    membership.applyAssignment(assignment);
    memberships.addEnded(membership);
  }

  void onRenewed(Coverage coverage, @Nullable Ticket ticket, long sentAt) {
    GroupMembership current = memberships.current();
    if (current != null && current.joinRevision() == coverage.joinRevision()) {
      current.renew(sentAt, coverage.ttlMillis(), ticket, holdsAnything(current));
      reportedState.drained(coverage.drained());
      reportedState.readinessDelivery().onRenewed(sentAt);
    }
  }

  void joinAnswer(InboundMessage.JoinAnswer answer, AgentInstant now) {
    JoinAttempts.PendingJoin sent = joinAttempts.completePending(answer.joinId());
    if (sent == null) {
      return;
    }
    Coverage joined = answer.joined();
    if (joined != null) {
      joined(joined, answer.ticket(), sent, now);
    } else if (answer.refused() != null) {
      joinAttempts.refused(answer.refused(), now.nanos());
      if (answer.refused().reason() == JoinRefused.Reason.CLAIM_REFUSED) {
        reliance.abandonClaim(now.nanos());
      }
    }
  }

  private void joined(
      Coverage joined, @Nullable Ticket ticket, JoinAttempts.PendingJoin sent, AgentInstant now) {
    GroupMembership membership = memberships.find(joined.joinRevision());
    if (membership == null) {
      membership = beginMembership(joined.joinRevision(), joined.ttlMillis(), now.nanos());
    }
    reportedState.drained(joined.drained());
    if (sent.suspensions() == now.suspensions()) {
      membership.renew(sent.at(), joined.ttlMillis(), ticket, holdsAnything(membership));
    }
    if (earlyAssignment != null && earlyAssignment.joinRevision() == membership.joinRevision()) {
      applyAssignment(membership, earlyAssignment, now.nanos());
      earlyAssignment = null;
    }
    if (reportedState.needsReportAfterJoin(sent.readiness())) {
      membership.reportAgain();
    }
  }

  private GroupMembership beginMembership(long joinRevision, long ttlMillis, long now) {
    GroupMembership before = memberships.current();
    if (before != null) {
      lose(before, now);
      reliance.abandonClaim(now); // The new join has claimed nothing.
    }
    GroupMembership admitted = newMembership(joinRevision, ttlMillis);
    memberships.begin(admitted);
    reportedState.onJoined();
    joinAttempts.onSucceeded();
    return admitted;
  }

  private GroupMembership newMembership(long joinRevision, long ttlMillis) {
    return new GroupMembership(config.group(), joinRevision, ttlMillis, context.durations());
  }

  /**
   * Ends a membership that the cluster has forgotten (protocol rule 13), and with it every lease
   * that cannot be claimed.
   */
  private void lose(GroupMembership membership, long now) {
    for (LeaseLifecycle lease : leases.of(membership)) {
      if (reliance.isClaimable(lease)) {
        context.effects().log(lease + ": the membership has ended; claiming the lease");
      } else {
        leases.drop(lease, now);
      }
    }
    membership.markLost();
    reliance.forgoRestart(now);
  }

  void sessionGone(long now) {
    memberships.all().forEach(membership -> lose(membership, now));
    claims.sessionGone();
    earlyAssignment = null;
    joinAttempts.scheduleRejoin(now);
  }

  /** Like {@link #sessionGone}, but no lease goes on in order to be claimed. */
  void onClusterReplaced(long now) {
    leases.endAll(Cause.LOST, now);
    reliance.forgoRestart(now);
    sessionGone(now);
  }

  // ------------------------------------------------------------------ inputs from peers

  /** Handles an active member's request for a promise not to start any lease for a while. */
  PromiseResponse onPromiseRequest(PromiseRequest request, long now) {
    String refusalReason = refusalReason(request);
    if (refusalReason != null) {
      return PromiseResponse.refused(refusalReason);
    }
    PromiseResponse promise = promises.grantPromise(request.epoch(), now);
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
    return leases.highestUsedEpoch() > request.epoch()
        ? "the peer has been granted a later epoch: " + leases.highestUsedEpoch()
        : null;
  }

  /** Requests promises from the peers if the lease is about to depend on them. */
  void requestPromises(AgentInstant now, String clusterId, RequestIds ids) {
    reliance.requestPromises(now, clusterId, ids);
  }

  void onPromiseResponse(long number, PromiseResponse response, AgentInstant now) {
    reliance.onResponse(number, response, now);
  }

  /**
   * Handles a suspension of the machine.
   *
   * @param unmeasured whether the length of the suspension is unknown
   */
  void onSuspension(long before, long now, boolean unmeasured) {
    promises.onSuspension(before, now);
    if (unmeasured) {
      memberships.all().forEach(membership -> membership.onUnmeasuredSuspension(now));
      leases.requireReconfirmation(now);
      reliance.onUnmeasuredSuspension(now);
      GroupMembership current = memberships.current();
      claims.requireReconfirmation(now, current == null ? 0 : current.margin());
    }
  }

  // ------------------------------------------------------------------ inputs from the service

  void setReadiness(Readiness next, String reason) {
    GroupMembership current = memberships.current();
    if (reportedState.readiness(next, reason) && current != null) {
      current.reportAgain();
    }
  }

  void setObstacle(ReportedObstacle obstacle) {
    GroupMembership current = memberships.current();
    if (reportedState.setObstacle(obstacle) && current != null) {
      current.reportAgain();
    }
  }

  void requireSingleActive() {
    singleActive.require();
  }

  void setProgress(MemberProgress next) {
    reportedState.progress(next);
  }

  void setReplica(ReplicaUpdate update, long now) {
    GroupMembership current = memberships.current();
    if (current != null && replica.extendsDeadline(update)) {
      for (LeaseLifecycle lease : leases.all()) {
        lease.setPromoteBy(Math.max(lease.promoteBy(), now + current.promoteNanos()));
      }
    }
    if (replica.onUpdate(update) && current != null) {
      current.reportAgain();
    }
  }

  /**
   * Releases every lease, and takes no new grants or locks. Idempotent.
   *
   * @param interruptAt the time at which work that has not stopped is interrupted
   */
  void close(long now, long interruptAt) {
    claims.close();
    giveUpLeases(now, interruptAt);
  }

  /** Like {@link #close}, but the member still takes locks. */
  void giveUpLeases(long now, long interruptAt) {
    closing = true;
    releases.close(now, interruptAt);
    leases.relinquishAll(Cause.CLOSING, "", now);
    reliance.forgoRestart(now);
  }

  /** Returns whether nothing of the service runs under the group's leases and locks. */
  boolean hasStoppedAllWork() {
    return isQuiescent() && claims.isQuiescent() && !claims.holdsLock();
  }

  /** Stops notifying the service, and ends the membership. The member must have been closed. */
  void detach() {
    detached = true;
    leaveDue = true;
  }

  boolean isDetached() {
    return detached;
  }

  /** Returns whether the coordinators are known to have nothing of this member. */
  boolean isUnknownToCluster() {
    return memberships.all().isEmpty() && claims.isEmpty() && !joinAttempts.isPending();
  }

  JoinAttempts joinAttempts() {
    return joinAttempts;
  }

  /** Freezes the remaining deadlines, because the agent is closed and no longer renews. */
  void closed(long now) {
    leases.endAll(Cause.CLOSING, now);
  }

  /** Describes each lease and lock that is still in use. */
  List<String> describeUnfinished() {
    List<String> all = new ArrayList<>();
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.phase() != Phase.STOPPED) {
        all.add("slot " + lease.slot() + " of group " + config.group());
      }
    }
    claims.heldNames().forEach(name -> all.add("lock " + name + " of group " + config.group()));
    return all;
  }

  /** Returns whether no callback is running or pending. */
  boolean isQuiescent() {
    return callbacks.isIdle() && leases.areAllStopped();
  }

  // ------------------------------------------------------------------ reconciliation

  void expire(long now) {
    claims.expire(now);
    leases.expire(now);
    GroupMembership current = memberships.current();
    if (current != null) {
      current.dropSpentTicket(now);
    }
  }

  void evaluate(long now) {
    endUnannounced &= !reliance.settleClaim(memberships.current(), now);
    for (GroupMembership membership : memberships.all()) {
      reconciler.reconcile(membership, now, promises.expiresAt(), closing);
      reliance.applyPeerLists(membership);
    }
    leases.extend(now);
    reliance.evaluate(now);
    if (reliance.canRestart(now) && isFitToStart(now)) {
      reliance.restart(now);
    }
    if (isRoleRefused()) {
      leases.relinquishAll(Cause.RESIGNED, SingleActiveRule.VIOLATION, now);
    }
    supervisor.enforceDeadlines(now);
    releases.evaluate(now);
    retireEndedMembership(now);
    claims.syncWithMembership(memberships.current(), now);
    claims.enforceDeadlines(now, context.effects());
    callbacks.dispatchNext(now, promises.expiresAt());
    updateReadiness(now);
    confirmStarts(now);
  }

  /** Without coordinators, the member itself must check what they would check for a grant. */
  private boolean isFitToStart(long now) {
    return reportedState.reportedReadiness() == Readiness.READY
        && now >= promises.expiresAt()
        && isQuiescent();
  }

  private void confirmStarts(long now) {
    boolean trial = standing != null && standing.needsTrial();
    boolean unhealthy = reportedState.reportedReadiness() == Readiness.UNHEALTHY;
    GroupMembership current = memberships.current();
    if (confirmation.evaluate(now, trial, unhealthy, reportedState.obstacle().kind())
        && current != null) {
      current.reportAgain();
    }
  }

  /** Sets an ended membership aside, and schedules a new join. */
  private void retireEndedMembership(long now) {
    if (memberships.retire(leases)) {
      joinAttempts.scheduleRejoin(now);
      endUnannounced = true;
    }
    if (endUnannounced && !reliance.isClaimant()) {
      endUnannounced = false;
      if (!detached) {
        onMembershipEnded();
      }
    }
  }

  private void onMembershipEnded() {
    if (config.resyncs()) {
      reportedState.markOutdated();
    }
    context.effects().membershipEnded(config.group());
  }

  private String misconfiguration(GroupMembership current) {
    return singleActive.isViolatedBy(current.joinRevision())
        ? SingleActiveRule.VIOLATION
        : current.marginProblem();
  }

  private void updateReadiness(long now) {
    GroupMembership current = memberships.current();
    reportedState.setMisconfiguration(current == null ? "" : misconfiguration(current));
    boolean changed = reportedState.setUnfinishedStop(releases.unfinishedStop());
    changed |= reportedState.updateReadiness(now, closing, holdsLease());
    if (changed && current != null) {
      current.reportAgain();
    }
  }

  // ------------------------------------------------------------------ outgoing messages

  /** Prepares for a new stream, on which a pending join and all reports are sent again. */
  void onNewStream(long now) {
    unsentParts.clear();
    joinAttempts.abandonPending(now);
    reportedState.onNewStream();
    memberships.all().forEach(GroupMembership::reportAgain);
  }

  /**
   * Returns the progress for the next keepalive, unless it was already sent on this stream under
   * this membership.
   */
  Optional<MemberProgress> takeProgress() {
    return memberships.current() == null
        ? Optional.empty()
        : reportedState.takeProgress(replica.current());
  }

  void repeatEndReports() {
    leaveDue = true;
    leases.repeatEndReports();
    memberships.all().forEach(GroupMembership::repeatStoppedEpoch);
    if (replica.isAwaited()) {
      memberships.all().forEach(GroupMembership::reportAgain);
    }
  }

  /**
   * Sends what is due. The first part of a report never waits, because a later keepalive must prove
   * the delivery of the readiness (protocol rule 28).
   */
  void sendPending(AgentInstant now, RequestIds joinIds, StreamState stream, long seenRevision) {
    Consumer<OutboundMessage> out = message -> stream.send(message, now.nanos());
    reliance.forgoRestart(now.nanos());
    sendParts(stream, now.nanos());
    if (hasUnsentParts()) {
      return;
    }
    for (GroupMembership membership : memberships.all()) {
      if (now.nanos() >= membership.nextReport()) {
        List<OutboundMessage.Report> parts = takeReport(membership, now.nanos());
        out.accept(parts.getFirst());
        unsentParts.addAll(parts.subList(1, parts.size()));
        sendParts(stream, now.nanos());
      }
    }
    claims.sendPending(memberships.current(), now.nanos(), out);
    if (mayJoin(now.nanos())) {
      OutboundMessage.Join join =
          joinAttempts.takeDueJoin(
              now,
              joinIds,
              reportedState.readinessForJoin(),
              stoppedEpoch(),
              reliance.claim(now.nanos(), seenRevision, replica.current()),
              promises.isPromising(now.nanos()));
      if (join != null) {
        out.accept(join);
      }
    }
    GroupMembership current = memberships.current();
    if (detached && leaveDue && current != null && !leases.hasAnyOf(current) && claims.isEmpty()) {
      leaveDue = false;
      leave(out);
    }
  }

  private List<OutboundMessage.Report> takeReport(GroupMembership membership, long now) {
    GroupMembership.MemberFacts facts =
        new GroupMembership.MemberFacts(
            reportedState,
            confirmation,
            reliance.acknowledgedRevision(membership),
            stoppedEpoch(),
            closing && context.expectsRestart(),
            promises.endedBelow(now),
            replica.current());
    return membership.takeReport(leases.of(membership), facts, now);
  }

  private void sendParts(StreamState stream, long now) {
    while (hasUnsentParts() && stream.hasRoom()) {
      stream.send(unsentParts.remove(), now);
    }
  }

  boolean hasUnsentParts() {
    return !unsentParts.isEmpty();
  }

  boolean hasUnsentReport() {
    GroupMembership current = memberships.current();
    return hasUnsentParts() || (current != null && current.nextReport() != NanoTimes.NEVER);
  }

  /**
   * Returns whether a join may be sent. A join without a claim implies that all work that relied on
   * peers' promises has stopped, so it must wait for that.
   */
  private boolean mayJoin(long now) {
    return memberships.current() == null
        && !claims.isClosing()
        && !joinAttempts.isSuspended()
        && (!reliance.mayStillRely() || reliance.claim(now, 0, null) != null);
  }

  private long stoppedEpoch() {
    return isQuiescent() ? leases.highestUsedEpoch() : 0;
  }

  void leave(Consumer<OutboundMessage> out) {
    GroupMembership current = memberships.current();
    if (current != null) {
      out.accept(new OutboundMessage.Leave(config.group(), current.joinRevision()));
    }
  }

  // ------------------------------------------------------------------ queries

  boolean isRoleRefused() {
    GroupMembership current = memberships.current();
    return current != null && singleActive.isViolatedBy(current.joinRevision());
  }

  boolean isOnPromises() {
    return reliance.isOnPromises();
  }

  boolean awaitsClaim() {
    GroupMembership current = memberships.current();
    return current != null && current.awaitsClaim();
  }

  Candidacy candidacy() {
    return new Candidacy(standing, reportedState.objection(), confirmation.isSetBack());
  }

  LeaseSupervisor supervisor() {
    return supervisor;
  }

  StartConfirmation confirmation() {
    return confirmation;
  }

  LockClaims claims() {
    return claims;
  }

  OutageTracker outage() {
    return outage;
  }

  MemberConfig config() {
    return config;
  }

  /**
   * Returns what prevents the member from becoming active. A member that is closing reports
   * nothing.
   */
  ReadinessBlocker readinessBlocker() {
    return closing ? ReadinessBlocker.NONE : reportedState.readinessBlocker();
  }

  @Nullable GroupMembership current() {
    return memberships.current();
  }

  /** Returns every lease that the agent still tracks, ordered by epoch. */
  Collection<LeaseLifecycle> leases() {
    return leases.all();
  }

  /** Returns whether the member has joined, and has no lease or lock to attend to. */
  boolean isIdle() {
    GroupMembership current = memberships.current();
    return current != null && !holdsAnything(current);
  }

  /** Returns the timing that the membership needs, or null if there is no membership. */
  @Nullable SessionTiming timing() {
    GroupMembership current = memberships.current();
    return current == null ? null : current.timing(holdsAnything(current));
  }

  private boolean holdsAnything(GroupMembership membership) {
    return claims.isInUse() || leases.hasAnyOf(membership);
  }

  /** Returns the longest demote deadline of the membership and its leases, or 0 without them. */
  long longestDemoteNanos() {
    GroupMembership current = memberships.current();
    long longest = current == null ? 0 : current.demoteNanos();
    for (LeaseLifecycle lease : leases.all()) {
      longest = Math.max(longest, lease.demoteNanos());
    }
    return longest;
  }

  /**
   * Returns whether the leader may take a lease of this member for working, although its service is
   * unhealthy or has given it up (protocol rule 28).
   */
  boolean hasUnreportedFailure() {
    GroupMembership current = memberships.current();
    Assignment assignment = current == null ? null : current.assignment();
    return assignment != null
        && leases.hasUnreportedFailure(
            assignment,
            reportedState.reportedReadiness() == Readiness.UNHEALTHY
                && !reportedState.readinessDelivery().isDelivered());
  }

  /** Returns whether the member holds a lease that a late reconnection would cost it. */
  boolean holdsLease() {
    return leases.holdsAny();
  }

  /**
   * Returns the next time at which something is due without a message. Outgoing messages count only
   * if they can be sent.
   */
  long nextWake(long now, boolean canSend) {
    long wake = Math.min(reportedState.nextWake(now), claims.nextWake());
    wake = Math.min(wake, confirmation.nextWake());
    wake = Math.min(wake, reliance.nextRequestAt(now));
    if (canSend && mayJoin(now)) {
      wake = Math.min(wake, joinAttempts.nextWake());
    }
    for (GroupMembership membership : memberships.all()) {
      if (canSend && membership.nextReport() > now) {
        wake = Math.min(wake, membership.nextReport());
      }
    }
    for (LeaseLifecycle lease : leases.all()) {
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
    return switch (lease.phase()) {
      case WAITING ->
          now < promises.expiresAt()
              ? Math.min(promises.expiresAt(), lease.promoteBy())
              : lease.promoteBy();
      case STARTING, ACTIVE, STOPPING ->
          Math.min(
              supervisor.isPromotion(lease) ? lease.promoteBy() : NanoTimes.NEVER,
              leases.nextExpiry(lease, now));
      case STOPPED -> NanoTimes.NEVER;
    };
  }
}
