package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.OutageTracker;
import io.baton.agent.internal.protocol.mode.SingleActiveRule;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.takeover.Candidacy;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.ReportedObstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private final LockClaims claims;
  private final OutageTracker outage = new OutageTracker();
  private @Nullable Assignment earlyAssignment;
  private @Nullable Standing standing;
  private long demoteNanos = GroupMembership.DEFAULT_DEMOTE_NANOS;
  private boolean closing;
  private long lastRequestNumber;

  GroupMemberState(MemberConfig config, CoreContext context) {
    this.config = config;
    this.context = context;
    this.joinAttempts = new JoinAttempts(config, context);
    this.callbacks = new CallbackQueue(context.effects(), config.batched());
    this.releases = new ReleaseDriver(context, callbacks);
    this.promises = new GivenPromises(context.durations());
    this.reportedState = new ReportedState(config.readiness());
    this.confirmation = new StartConfirmation(config.trialNanos());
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
    if (membership != memberships.current() || assignment.ended() != null) {
      return;
    }
    demoteNanos = membership.demoteNanos();
    standing = assignment.standing();
    if (reportedState.obstacle().isPresent() && standing.obstacle() == Obstacle.NONE) {
      // Clusters below feature level 5 ignore obstacles, and send an assignment when they are
      // raised.
      membership.reportAgain();
    }
    singleActive.onAssignment(
        assignment.joinRevision(),
        assignment.maxActive(),
        assignment.leases().stream().anyMatch(lease -> lease.slot() > 0));
    if (reportedState.checks(assignment.checks())) {
      context.effects().checksChanged(config.group(), assignment.checks());
    }
    if (replica.onAssignment(assignment)) {
      membership.reportAgain();
    }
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
  void requestPromises(AgentInstant now, String clusterId) {
    GroupMembership current = memberships.current();
    if (current != null) {
      current.requestPromises(now, clusterId, config.member(), () -> ++lastRequestNumber);
    }
  }

  void onPromiseResponse(long number, long millis, AgentInstant now) {
    GroupMembership current = memberships.current();
    if (current != null) {
      current.onPromiseResponse(number, millis, now);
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

  void setReplica(ReplicaUpdate update) {
    GroupMembership current = memberships.current();
    if (replica.onUpdate(update) && current != null) {
      current.reportAgain();
    }
  }

  /** Releases all started leases. After a failure the member backs off for longer. */
  void resign(boolean failed, String detail, long now) {
    GroupMembership membership = memberships.current();
    if (membership != null) {
      for (LeaseLifecycle lease : membership.leases()) {
        resign(membership, lease, failed, detail, now);
      }
    }
  }

  /**
   * Releases only the lease with the given epoch, so that a late call for an ended lease does not
   * affect the current one.
   */
  void resign(long epoch, boolean failed, String detail, long now) {
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle lease : membership.leases()) {
        if (lease.epoch() == epoch) {
          resign(membership, lease, failed, detail, now);
        }
      }
    }
  }

  private void resign(
      GroupMembership membership, LeaseLifecycle lease, boolean failed, String detail, long now) {
    if (!lease.isStartingOrActive()) {
      return;
    }
    if (failed) {
      failed(lease, "its task failed: " + detail, now);
    } else {
      reportedState.recordResignation(now);
    }
    membership.relinquish(lease, Cause.RESIGNED, detail, now, false);
  }

  /** Ends all started leases immediately, and records a failure of the service. */
  void fail(String reason, long now) {
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle lease : membership.leases()) {
        if (lease.isStartingOrActive()) {
          failed(lease, "the service failed: " + reason, now);
          membership.end(lease, Cause.FAILED, reason, now);
        }
      }
    }
  }

  void onCallbackReturned(
      int slot, long epoch, CallbackType callback, @Nullable String error, long now) {
    for (LeaseLifecycle lease : callbacks.finishCall(slot, epoch, callback)) {
      onCallbackReturned(lease, callback, error, now);
    }
  }

  /** Handles the return of an {@code onPassive} that stopped the service by force. */
  void stoppedByForce(int slot, long epoch, String reason, long now) {
    for (LeaseLifecycle lease : callbacks.finishCall(slot, epoch, CallbackType.ON_PASSIVE)) {
      lease.markForcedByService(reason);
      onCallbackReturned(lease, CallbackType.ON_PASSIVE, null, now);
    }
  }

  private void onCallbackReturned(
      LeaseLifecycle lease, CallbackType callback, @Nullable String error, long now) {
    GroupMembership holder = memberships.holderOf(lease);
    if (holder == null) {
      return;
    }
    if (callback == CallbackType.ON_PASSIVE) {
      if (error != null) {
        lease.markForced("onPassive failed: " + error);
      }
      if (lease.isReleaseRequested() && lease.cause() == Cause.RESIGNED) {
        reportedState.recordResignation(
            now); // back off from now, or the lease could come right back
      }
      confirmation.onLeaseStopped(lease.epoch());
      holder.onStopped(lease);
      if (error != null) {
        reportedState.recordStopFailure(
            context.effects().leaseFailed(lease, "onPassive failed: " + error));
      }
    } else if (lease.phase() == Phase.STARTING) {
      if (error == null) {
        reportedState.clearFailure();
        confirmation.onLeaseStarted(lease.epoch(), now);
        holder.onStarted(lease, now);
      } else {
        onActivationFailed(holder, lease, error, now);
      }
    }
    if (error != null) {
      context.effects().log(lease + ": " + callback + " failed: " + error);
    }
  }

  /**
   * Handles a failed {@code onActive}. A call that was interrupted so that another lease could stop
   * does not count as a failure of the member.
   */
  private void onActivationFailed(
      GroupMembership holder, LeaseLifecycle lease, String error, long now) {
    if (callbacks.wasInterrupted()) {
      reportedState.recordResignation(now);
      holder.end(lease, Cause.RESIGNED, error, now);
    } else {
      failed(lease, "could not be started: " + error, now);
      holder.end(lease, Cause.PROMOTION_FAILED, error, now);
    }
  }

  private void failed(LeaseLifecycle lease, String reason, long now) {
    confirmation.onLeaseFailed(lease.epoch());
    long activeFor = lease.phase() == Phase.ACTIVE ? now - lease.activeSince() : 0;
    reportedState.recordFailure(context.effects().leaseFailed(lease, reason), now, activeFor);
  }

  /**
   * Releases every lease, and takes no new grants or locks. Idempotent.
   *
   * @param interruptAt the time at which work that has not stopped is interrupted
   * @param alwaysGraceful whether to keep renewing even in a cluster below feature level 3
   */
  void close(long now, long interruptAt, boolean alwaysGraceful) {
    claims.close();
    giveUpLeases(now, interruptAt, alwaysGraceful);
  }

  /** Like {@link #close}, but the member still takes locks. */
  void giveUpLeases(long now, long interruptAt, boolean alwaysGraceful) {
    closing = true;
    releases.close(now, interruptAt);
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle lease : membership.leases()) {
        membership.relinquish(lease, Cause.CLOSING, "", now, alwaysGraceful);
      }
    }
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
    for (GroupMembership membership : memberships.all()) {
      membership.reconcile(now, promises.expiresAt(), closing, memberships.past());
      if (singleActive.isViolatedBy(membership.joinRevision())) {
        for (LeaseLifecycle lease : membership.leases()) {
          membership.relinquish(lease, Cause.RESIGNED, SingleActiveRule.VIOLATION, now, false);
        }
      }
      enforceCallbackDeadlines(membership, now);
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

  /**
   * Abandons promotions that take too long, and escalates against callbacks that overrun an ended
   * lease (protocol rule 15).
   */
  private void enforceCallbackDeadlines(GroupMembership membership, long now) {
    for (LeaseLifecycle lease : membership.leases()) {
      OverrunEscalation escalation = lease.escalation();
      if (escalation != null) {
        if (escalation.run(lease.work(), now, context.effects(), context.haltWhenStuck())) {
          onInterrupted(lease);
        }
      } else if (isPromotion(lease) && now >= lease.promoteBy()) {
        promotionTimedOut(membership, lease, now);
      }
    }
  }

  private void onInterrupted(LeaseLifecycle lease) {
    callbacks.interrupted(OverrunEscalation.OVERRUN_REASON);
    if (!callbacks.isRunning(lease)) {
      context.effects().interruptTasks(lease);
    }
  }

  /**
   * Ends a lease that missed its promote deadline. If it was only waiting for another lease's
   * graceful stop, it is released without counting as a failure.
   */
  private void promotionTimedOut(GroupMembership membership, LeaseLifecycle lease, long now) {
    if (lease.phase() == Phase.WAITING && callbacks.isReleasing()) {
      reportedState.recordResignation(now);
      membership.end(lease, Cause.RESIGNED, "the member is still stopping another lease", now);
      return;
    }
    if (lease.hasBegun()) {
      lease.markForced("onActive was interrupted at promote-deadline");
      context.effects().interrupt(lease);
    }
    failed(lease, "could not be started: onActive did not return in time", now);
    membership.end(lease, Cause.PROMOTION_TIMEOUT, "", now);
  }

  /**
   * Returns whether the promote deadline applies. A release does not lift it for an {@code
   * onActive} that is still running.
   */
  private boolean isPromotion(LeaseLifecycle lease) {
    return lease.phase() == Phase.WAITING
        || lease.phase() == Phase.STARTING
        || callbacks.isStarting(lease);
  }

  /** Moves an ended membership to the past ones, and schedules a new join. */
  private void retireEndedMembership(long now) {
    if (memberships.retire()) {
      joinAttempts.scheduleRejoin(now);
      onMembershipEnded();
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
    memberships.all().forEach(GroupMembership::repeatEndReports);
    if (replica.isAwaited()) {
      memberships.all().forEach(GroupMembership::reportAgain);
    }
  }

  void sendPending(AgentInstant now, JoinAttempts.Ids joinIds, Consumer<OutboundMessage> out) {
    for (GroupMembership membership : memberships.all()) {
      membership
          .takeReport(
              now.nanos(),
              reportedState,
              confirmation,
              stoppedEpoch(),
              closing && context.expectsRestart(),
              replica.current())
          .forEach(out);
    }
    claims.sendPending(memberships.current(), now.nanos(), out);
    if (mayJoin()) {
      OutboundMessage.Join join =
          joinAttempts.takeDueJoin(now, joinIds, reportedState.readinessForJoin(), stoppedEpoch());
      if (join != null) {
        out.accept(join);
      }
    }
  }

  /**
   * Returns whether a join may be sent. A join implies that all work that relied on peers' promises
   * has stopped, so it must wait for that.
   */
  private boolean mayJoin() {
    return memberships.current() == null
        && !claims.isClosing()
        && !memberships.mayStillRelyOnPeers();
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

  Candidacy candidacy() {
    return new Candidacy(standing, reportedState.objection(), confirmation.isSetBack());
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
    GroupMembership current = memberships.current();
    if (canSend && mayJoin()) {
      wake = Math.min(wake, joinAttempts.nextWake());
    }
    if (current != null) {
      wake = Math.min(wake, current.nextPromiseRequestAt());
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
              isPromotion(lease) ? lease.promoteBy() : NanoTimes.NEVER,
              membership.nextDeadline(lease));
      case STOPPED -> NanoTimes.NEVER;
    };
  }
}
