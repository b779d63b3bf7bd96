package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.OutageTracker;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.StreamState;
import io.baton.agent.internal.protocol.takeover.Candidacy;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.ReportedObstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
  private final UsedEpochs usedEpochs = new UsedEpochs();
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

  /** Whether a membership has ended, of which the service is not told while it has a claim. */
  private boolean endUnannounced;

  GroupMemberState(MemberConfig config, CoreContext context) {
    this.config = config;
    this.context = context;
    this.joinAttempts = new JoinAttempts(config, context);
    this.callbacks = new CallbackQueue(context.effects(), config.batched());
    this.releases = new ReleaseDriver(context, callbacks);
    this.promises = new GivenPromises(context.durations());
    this.reportedState = new ReportedState(config.readiness());
    this.confirmation = new StartConfirmation(config.trialNanos());
    this.supervisor =
        new LeaseSupervisor(context, memberships, callbacks, reportedState, confirmation);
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

  // ------------------------------------------------------------------ inputs from the cluster

  void completeSet(List<Assignment> assignments, long now) {
    for (GroupMembership membership : memberships.all()) {
      if (find(assignments, membership.joinRevision()) == null) {
        membership.markLost(now);
      }
    }
    retireEndedMembership(now);
    for (Assignment assignment : assignments) {
      promises.honorPredecessors(assignment.peers().afterPromises());
      GroupMembership membership = memberships.find(assignment.joinRevision());
      if (membership != null) {
        applyAssignment(membership, assignment);
      } else if (assignment.ended() == null) {
        applyAssignment(
            beginMembership(assignment.joinRevision(), assignment.timing().ttlMillis(), now),
            assignment);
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
  void assignment(Assignment assignment) {
    promises.honorPredecessors(assignment.peers().afterPromises());
    GroupMembership membership = memberships.find(assignment.joinRevision());
    if (membership != null) {
      applyAssignment(membership, assignment);
    } else if (assignment.ended() != null && !assignment.leases().isEmpty()) {
      trackEndedMembership(assignment);
    } else {
      earlyAssignment = assignment;
    }
  }

  private void applyAssignment(GroupMembership membership, Assignment assignment) {
    membership.applyAssignment(assignment);
    leaveDue = true;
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
        new GroupMembership(
            config.group(),
            assignment.joinRevision(),
            assignment.timing().ttlMillis(),
            context,
            usedEpochs);
    membership.applyAssignment(assignment);
    memberships.addEnded(membership);
  }

  void onRenewed(Coverage coverage, @Nullable Ticket ticket, long sentAt) {
    GroupMembership current = memberships.current();
    if (current != null && current.joinRevision() == coverage.joinRevision()) {
      current.renew(sentAt, coverage.ttlMillis(), ticket, claims.isInUse());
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
      GroupMembership claimant = memberships.claimant();
      if (claimant != null && answer.refused().reason() == JoinRefused.Reason.CLAIM_REFUSED) {
        claimant.abandon(now.nanos());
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
      membership.renew(sent.at(), joined.ttlMillis(), ticket, claims.isInUse());
    }
    if (earlyAssignment != null && earlyAssignment.joinRevision() == membership.joinRevision()) {
      applyAssignment(membership, earlyAssignment);
      earlyAssignment = null;
    }
    if (reportedState.needsReportAfterJoin(sent.readiness())) {
      membership.reportAgain();
    }
  }

  private GroupMembership beginMembership(long joinRevision, long ttlMillis, long now) {
    GroupMembership admitted =
        new GroupMembership(config.group(), joinRevision, ttlMillis, context, usedEpochs);
    memberships.begin(admitted, now);
    reportedState.onJoined();
    joinAttempts.onSucceeded();
    return admitted;
  }

  void sessionGone(long now) {
    for (GroupMembership membership : memberships.all()) {
      membership.markLost(now);
    }
    claims.sessionGone();
    earlyAssignment = null;
    joinAttempts.scheduleRejoin(now);
  }

  // ------------------------------------------------------------------ inputs from peers

  /** Handles an active member's request for a promise not to start any lease for a while. */
  PromiseResponse onPromiseRequest(PromiseRequest request, long now) {
    String refusalReason = refusalReason(request);
    return refusalReason == null
        ? promises.grantPromise(now)
        : PromiseResponse.refused(refusalReason);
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
    return usedEpochs.highest() > request.epoch()
        ? "the peer has been granted a later epoch: " + usedEpochs.highest()
        : null;
  }

  /** Requests promises from the peers if the lease is about to depend on them. */
  void requestPromises(AgentInstant now, String clusterId, RequestIds ids) {
    GroupMembership holding = memberships.holding();
    if (holding != null) {
      holding.requestPromises(now, clusterId, config.member(), ids::next);
    }
  }

  void onPromiseResponse(long number, long millis, AgentInstant now) {
    GroupMembership holding = memberships.holding();
    if (holding != null) {
      holding.onPromiseResponse(number, millis, now);
    }
  }

  /**
   * Handles a suspension of the machine.
   *
   * @param unmeasured whether the length of the suspension is unknown
   */
  void onSuspension(long before, long now, boolean unmeasured) {
    promises.onSuspension(before, now);
    if (unmeasured) {
      memberships.all().forEach(membership -> membership.requireReconfirmation(now));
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
      current
          .leases()
          .forEach(lease ->
              lease.setPromoteBy(Math.max(lease.promoteBy(), now + current.promoteNanos())));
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
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle lease : membership.leases()) {
        membership.relinquish(lease, Cause.CLOSING, "", now);
      }
    }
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
    memberships.all().forEach(membership -> membership.endAll(Cause.CLOSING, now));
  }

  /** Describes each lease and lock that is still in use. */
  List<String> describeUnfinished() {
    List<String> all = new ArrayList<>();
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle lease : membership.leases()) {
        if (lease.phase() != Phase.STOPPED) {
          all.add("slot " + lease.slot() + " of group " + config.group());
        }
      }
    }
    claims.heldNames().forEach(name -> all.add("lock " + name + " of group " + config.group()));
    return all;
  }

  /** Returns whether no callback is running or pending. */
  boolean isQuiescent() {
    return callbacks.isIdle() && memberships.areAllLeasesStopped();
  }

  // ------------------------------------------------------------------ reconciliation

  void expire(long now) {
    claims.expire(now);
    memberships.expire(now);
  }

  void evaluate(long now) {
    endUnannounced &= !memberships.settleClaim(now);
    for (GroupMembership membership : memberships.all()) {
      membership.reconcile(now, promises.expiresAt(), closing, memberships.past());
      if (singleActive.isViolatedBy(membership.joinRevision())) {
        for (LeaseLifecycle lease : membership.leases()) {
          membership.relinquish(lease, Cause.RESIGNED, SingleActiveRule.VIOLATION, now);
        }
      }
      supervisor.enforceDeadlines(membership, now);
    }
    releases.evaluate(memberships.all(), now);
    retireEndedMembership(now);
    claims.syncWithMembership(memberships.current(), now);
    claims.enforceDeadlines(now, context.effects());
    callbacks.dispatchNext(memberships.past(), memberships.current(), now, promises.expiresAt());
    updateReadiness(now);
    confirmStarts(now);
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

  /** Moves an ended membership to the past ones, and schedules a new join. */
  private void retireEndedMembership(long now) {
    if (memberships.retire()) {
      joinAttempts.scheduleRejoin(now);
      endUnannounced = true;
    }
    if (endUnannounced && memberships.claimant() == null) {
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
    if (reportedState.updateReadiness(now, closing, holdsLease()) && current != null) {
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
    memberships.all().forEach(GroupMembership::repeatEndReports);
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
    sendParts(stream, now.nanos());
    if (hasUnsentParts()) {
      return;
    }
    for (GroupMembership membership : memberships.all()) {
      List<OutboundMessage.Report> parts =
          membership.takeReport(
              now.nanos(),
              reportedState,
              confirmation,
              stoppedEpoch(),
              closing && context.expectsRestart(),
              promises.isPromising(now.nanos()),
              replica.current());
      if (!parts.isEmpty()) {
        out.accept(parts.get(0));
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
              leaseClaim(now.nanos(), seenRevision),
              promises.isPromising(now.nanos()));
      if (join != null) {
        out.accept(join);
      }
    }
    GroupMembership current = memberships.current();
    if (detached && leaveDue && current != null && current.leases().isEmpty() && claims.isEmpty()) {
      leaveDue = false;
      leave(out);
    }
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
        && (!memberships.mayStillRelyOnPeers() || leaseClaim(now, 0) != null);
  }

  private @Nullable LeaseClaim leaseClaim(long now, long seenRevision) {
    GroupMembership claimant = memberships.claimant();
    return claimant == null ? null : claimant.claim(now, seenRevision, replica.current());
  }

  private long stoppedEpoch() {
    return isQuiescent() ? usedEpochs.highest() : 0;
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
    GroupMembership holding = memberships.holding();
    return holding != null && (holding.isOnPromises() || holding.isClaimant());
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

  /** Returns all memberships, past ones first. */
  List<GroupMembership> memberships() {
    return memberships.all();
  }

  /**
   * Returns whether the leader may take a lease of this member for working, although its service is
   * unhealthy or has given it up (protocol rule 28).
   */
  boolean hasUnreportedFailure() {
    GroupMembership current = memberships.current();
    return current != null
        && current.hasUnreportedFailure(
            reportedState.reportedReadiness() == Readiness.UNHEALTHY
                && !reportedState.readinessDelivery().isDelivered());
  }

  /** Returns whether the member holds a lease that a late reconnection would cost it. */
  boolean holdsLease() {
    return memberships.holdsLease();
  }

  /**
   * Returns the next time at which something is due without a message. Outgoing messages count only
   * if they can be sent.
   */
  long nextWake(long now, boolean canSend) {
    long wake = Math.min(reportedState.nextWake(now), claims.nextWake());
    wake = Math.min(wake, confirmation.nextWake());
    GroupMembership holding = memberships.holding();
    if (canSend && mayJoin(now)) {
      wake = Math.min(wake, joinAttempts.nextWake());
    }
    if (holding != null) {
      wake = Math.min(wake, holding.nextPromiseRequestAt());
    }
    for (GroupMembership membership : memberships.all()) {
      if (canSend && membership.nextReport() > now) {
        wake = Math.min(wake, membership.nextReport());
      }
      for (LeaseLifecycle lease : membership.leases()) {
        wake = Math.min(wake, nextWake(membership, lease, now));
        wake = Math.min(wake, releases.nextWake(lease));
      }
    }
    return wake;
  }

  private long nextWake(GroupMembership membership, LeaseLifecycle lease, long now) {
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
              membership.nextDeadline(lease));
      case STOPPED -> NanoTimes.NEVER;
    };
  }
}
