package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The agent's state in one group: its memberships, leases, locks, callbacks and promises. It handles the inputs from the cluster, from other members, from the service and from the clock, and decides which messages to send.
 */
final class GroupMemberState {
  private final MemberConfig config;
  private final CoreContext core;
  private final JoinAttempts joining;
  private final CallbackQueue callbacks;
  private final ReleaseDriver releases;
  private final UsedEpochs burnt = new UsedEpochs();
  private final GivenPromises promises;
  private final GroupMemberships memberships = new GroupMemberships();
  private final ReportedState own;
  private final LockClaims claims;
  private final OutageTracker outage = new OutageTracker();
  private @Nullable Assignment early;
  private boolean closing;
  private long asks;

  GroupMemberState(MemberConfig config, CoreContext core) {
    this.config = config;
    this.core = core;
    this.joining = new JoinAttempts(config, core);
    this.callbacks = new CallbackQueue(core.effects(), config.together());
    this.releases = new ReleaseDriver(core.effects(), callbacks);
    this.promises = new GivenPromises(core.leaseLength());
    this.own = new ReportedState(config.readiness());
    this.claims = new LockClaims(config.group());
  }

  /**
   * Records the start of the process.
   */
  void begin(long now) {
    promises.begin(now);
  }

  // ------------------------------------------------------------------ inputs from the cluster

  void completeSet(List<Assignment> present, long now) {
    for (GroupMembership membership : memberships.all()) {
      if (find(present, membership.joinRevision()) == null) {
        membership.lose(now);
      }
    }
    retire(now);
    for (Assignment assignment : present) {
      promises.afterPredecessors(assignment.peers().afterPromises());
      GroupMembership membership = memberships.of(assignment.joinRevision());
      if (membership != null) {
        follow(membership, assignment);
      } else if (assignment.ended() == null) {
        follow(admit(assignment.joinRevision(), assignment.ttlMillis(), now), assignment);
      } else {
        recall(assignment);
      }
    }
  }

  private static @Nullable Assignment find(List<Assignment> present, long joinRevision) {
    for (Assignment assignment : present) {
      if (assignment.joinRevision() == joinRevision) {
        return assignment;
      }
    }
    return null;
  }

  /**
   * Handles an assignment. One that arrives before the response to its join is kept until the membership is known.
   */
  void assignment(Assignment assignment) {
    promises.afterPredecessors(assignment.peers().afterPromises());
    GroupMembership membership = memberships.of(assignment.joinRevision());
    if (membership != null) {
      follow(membership, assignment);
    } else if (assignment.ended() != null && !assignment.orders().isEmpty()) {
      recall(assignment);
    } else {
      early = assignment;
    }
  }

  private void follow(GroupMembership membership, Assignment assignment) {
    membership.follow(assignment);
    if (membership == memberships.current()
        && assignment.ended() == null
        && own.checks(assignment.checks())) {
      core.effects().checksChanged(config.group(), assignment.checks());
    }
  }

  /**
   * Tracks a membership that ended before the agent learned of it, because the cluster still waits for its leases to be reported as stopped.
   */
  private void recall(Assignment assignment) {
    GroupMembership membership =
        new GroupMembership(
            config.group(), assignment.joinRevision(), assignment.ttlMillis(), core, burnt);
    membership.follow(assignment);
    memberships.recall(membership);
  }

  void covered(Coverage coverage, long sentAt) {
    GroupMembership current = memberships.current();
    if (current != null && current.joinRevision() == coverage.joinRevision()) {
      current.renew(sentAt, coverage.ttlMillis());
      own.drained(coverage.drained());
    }
  }

  void joinAnswer(InboundMessage.JoinAnswer answer, AgentInstant now) {
    JoinAttempts.Sent sent = joining.answered(answer.joinId());
    if (sent == null) {
      return;
    }
    Coverage joined = answer.joined();
    if (joined != null) {
      joined(joined, sent, now);
    } else if (answer.refused() != null) {
      joining.refused(answer.refused(), now.nanos());
    }
  }

  private void joined(Coverage joined, JoinAttempts.Sent sent, AgentInstant now) {
    GroupMembership membership = memberships.of(joined.joinRevision());
    if (membership == null) {
      membership = admit(joined.joinRevision(), joined.ttlMillis(), now.nanos());
    }
    own.drained(joined.drained());
    if (sent.suspensions() == now.suspensions()) {
      membership.renew(sent.at(), joined.ttlMillis());
    }
    if (early != null && early.joinRevision() == membership.joinRevision()) {
      follow(membership, early);
      early = null;
    }
    if (own.exceeds(sent.readiness())) {
      membership.reportAgain();
    }
  }

  private GroupMembership admit(long joinRevision, long ttlMillis, long now) {
    GroupMembership admitted =
        new GroupMembership(config.group(), joinRevision, ttlMillis, core, burnt);
    memberships.begin(admitted, now);
    own.joined();
    joining.succeeded();
    return admitted;
  }

  void sessionGone(long now) {
    for (GroupMembership membership : memberships.all()) {
      membership.lose(now);
    }
    claims.sessionGone();
    early = null;
    joining.again(now);
  }

  // ------------------------------------------------------------------ inputs from peers

  /**
   * Handles an active member's request for a promise not to start any lease for a while.
   */
  PromiseResponse asked(PromiseRequest ask, long now) {
    String refusal = refusal(ask);
    return refusal == null ? promises.give(now) : PromiseResponse.refused(refusal);
  }

  private @Nullable String refusal(PromiseRequest ask) {
    if (!ask.peer().equals(config.member()) || !ask.incarnation().equals(config.incarnation())) {
      return "the request is for another member or incarnation";
    }
    if (closing) {
      return "closing";
    }
    if (!quiet()) {
      return "the peer is active, starting or still stopping";
    }
    return burnt.highest() > ask.epoch() ? "the peer has been granted a later epoch: " + burnt.highest() : null;
  }

  /**
   * Requests promises from the peers if the lease is about to depend on them.
   */
  void ask(AgentInstant now, String clusterId) {
    GroupMembership current = memberships.current();
    if (current != null) {
      current.ask(now, clusterId, config.member(), () -> ++asks);
    }
  }

  void answered(long number, long millis, AgentInstant now) {
    GroupMembership current = memberships.current();
    if (current != null) {
      current.answered(number, millis, now);
    }
  }

  /**
   * Handles a suspension of the machine.
   * @param unmeasured whether the length of the suspension is unknown
   */
  void suspended(long before, long now, boolean unmeasured) {
    promises.suspended(before, now);
    if (unmeasured) {
      memberships.all().forEach(membership -> membership.doubt(now));
      GroupMembership current = memberships.current();
      claims.doubt(now, current == null ? 0 : current.margin());
    }
  }

  // ------------------------------------------------------------------ inputs from the service

  void readiness(Readiness next, String why) {
    GroupMembership current = memberships.current();
    if (own.readiness(next, why) && current != null) {
      current.reportAgain();
    }
  }

  void progress(MemberProgress next) {
    own.progress(next);
  }

  /**
   * Releases all started leases. After a failure the member backs off for longer.
   */
  void resign(boolean failed, String detail, long now) {
    GroupMembership membership = memberships.current();
    if (membership != null) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        resign(membership, tenure, failed, detail, now);
      }
    }
  }

  /**
   * Releases only the lease with the given epoch, so that a late call for an ended lease does not affect the current one.
   */
  void resign(long epoch, boolean failed, String detail, long now) {
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        if (tenure.epoch() == epoch) {
          resign(membership, tenure, failed, detail, now);
        }
      }
    }
  }

  private void resign(
      GroupMembership membership, LeaseLifecycle tenure, boolean failed, String detail, long now) {
    if (!tenure.counts()) {
      return;
    }
    if (failed) {
      failed(tenure, "its task failed: " + detail, now);
    } else {
      own.resigned(now);
    }
    membership.giveUp(tenure, Cause.RESIGNED, detail, now, false);
  }

  /**
   * Ends all started leases immediately, and records a failure of the service.
   */
  void fail(String reason, long now) {
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        if (tenure.counts()) {
          failed(tenure, "the service failed: " + reason, now);
          membership.end(tenure, Cause.FAILED, reason, now);
        }
      }
    }
  }

  void returned(int slot, long epoch, CallbackType which, @Nullable String error, long now) {
    for (LeaseLifecycle tenure : callbacks.returned(slot, epoch, which)) {
      returned(tenure, which, error, now);
    }
  }

  /**
   * Handles the return of an {@code onPassive} that stopped the service by force.
   */
  void stoppedByForce(int slot, long epoch, String reason, long now) {
    for (LeaseLifecycle tenure : callbacks.returned(slot, epoch, CallbackType.ON_PASSIVE)) {
      tenure.forcedByService(reason);
      returned(tenure, CallbackType.ON_PASSIVE, null, now);
    }
  }

  private void returned(
      LeaseLifecycle tenure, CallbackType which, @Nullable String error, long now) {
    GroupMembership holder = memberships.holderOf(tenure);
    if (holder == null) {
      return;
    }
    if (which == CallbackType.ON_PASSIVE) {
      if (error != null) {
        tenure.forced("onPassive failed: " + error);
      }
      if (tenure.isReleaseRequested() && tenure.cause() == Cause.RESIGNED) {
        own.resigned(now); // back off from now, or the lease could come right back
      }
      holder.stopped(tenure);
      if (error != null) {
        own.failedToStop(core.effects().failed(tenure, "onPassive failed: " + error));
      }
    } else if (tenure.phase() == Phase.STARTING) {
      if (error == null) {
        own.started();
        holder.started(tenure, now);
      } else {
        notStarted(holder, tenure, error, now);
      }
    }
    if (error != null) {
      core.effects().log(tenure + ": " + which + " failed: " + error);
    }
  }

  /**
   * Handles a failed {@code onActive}. A call that was interrupted so that another lease could stop does not count as a failure of the member.
   */
  private void notStarted(GroupMembership holder, LeaseLifecycle tenure, String error, long now) {
    if (callbacks.wasInterrupted()) {
      own.resigned(now);
      holder.end(tenure, Cause.RESIGNED, error, now);
    } else {
      failed(tenure, "could not be started: " + error, now);
      holder.end(tenure, Cause.PROMOTION_FAILED, error, now);
    }
  }

  private void failed(LeaseLifecycle tenure, String what, long now) {
    long activeFor = tenure.phase() == Phase.ACTIVE ? now - tenure.activeSince() : 0;
    own.failed(core.effects().failed(tenure, what), now, activeFor);
  }

  /**
   * Releases every lease, and takes no new grants or locks. Idempotent.
   * @param interruptAt the time at which work that has not stopped is interrupted
   * @param alwaysGraceful whether to keep renewing even in a cluster below feature level 3
   */
  void close(long now, long interruptAt, boolean alwaysGraceful) {
    closing = true;
    claims.close();
    releases.close(interruptAt);
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        membership.giveUp(tenure, Cause.CLOSING, "", now, alwaysGraceful);
      }
    }
  }

  /**
   * Freezes the remaining deadlines, because the agent is closed and no longer renews.
   */
  void closed(long now) {
    memberships.all().forEach(membership -> membership.endAll(Cause.CLOSING, now));
  }

  /**
   * Describes each lease and lock that is still in use.
   */
  List<String> unfinished() {
    List<String> all = new ArrayList<>();
    for (GroupMembership membership : memberships.all()) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        if (tenure.phase() != Phase.STOPPED) {
          all.add("slot " + tenure.slot() + " of group " + config.group());
        }
      }
    }
    claims.heldNames().forEach(name -> all.add("lock " + name + " of group " + config.group()));
    return all;
  }

  /**
   * Returns whether no callback is running or pending.
   */
  boolean quiet() {
    return callbacks.idle() && memberships.stopped();
  }

  // ------------------------------------------------------------------ reconciliation

  void expire(long now) {
    claims.expire(now);
    memberships.expire(now);
  }

  void evaluate(long now) {
    for (GroupMembership membership : memberships.all()) {
      membership.reconcile(now, promises.over(), closing, memberships.past());
      overdue(membership, now);
    }
    releases.evaluate(memberships.all(), now);
    retire(now);
    claims.follow(memberships.current(), now);
    callbacks.next(memberships.past(), memberships.current(), now, promises.over());
    show(now);
  }

  /**
   * Abandons promotions that take too long, and escalates against callbacks that overrun an ended lease (protocol rule 15).
   */
  private void overdue(GroupMembership membership, long now) {
    for (LeaseLifecycle tenure : membership.tenures()) {
      OverrunEscalation escalation = tenure.escalation();
      if (escalation != null) {
        if (escalation.run(tenure, now, core.effects(), core.haltWhenStuck())) {
          interrupted(tenure);
        }
      } else if (isPromotion(tenure) && now >= tenure.promoteBy()) {
        promotionTimedOut(membership, tenure, now);
      }
    }
  }

  private void interrupted(LeaseLifecycle tenure) {
    callbacks.interrupted(OverrunEscalation.OVERRAN);
    if (!callbacks.isRunning(tenure)) {
      core.effects().interruptTasks(tenure);
    }
  }

  /**
   * Ends a lease that missed its promote deadline. If it was only waiting for another lease's graceful stop, it is released without counting as a failure.
   */
  private void promotionTimedOut(GroupMembership membership, LeaseLifecycle tenure, long now) {
    if (tenure.phase() == Phase.WAITING && callbacks.isReleasing()) {
      own.resigned(now);
      membership.end(tenure, Cause.RESIGNED, "the member is still stopping another lease", now);
      return;
    }
    if (tenure.hasBegun()) {
      tenure.forced("onActive was interrupted at promote-deadline");
      core.effects().interrupt(tenure);
    }
    failed(tenure, "could not be started: onActive did not return in time", now);
    membership.end(tenure, Cause.PROMOTION_TIMEOUT, "", now);
  }

  /**
   * Returns whether the promote deadline applies. A release does not lift it for an {@code onActive} that is still running.
   */
  private boolean isPromotion(LeaseLifecycle tenure) {
    return tenure.phase() == Phase.WAITING
        || tenure.phase() == Phase.STARTING
        || callbacks.isStarting(tenure);
  }

  /**
   * Moves an ended membership to the past ones, and schedules a new join.
   */
  private void retire(long now) {
    if (memberships.retire()) {
      joining.again(now);
      left();
    }
  }

  private void left() {
    if (config.resyncs()) {
      own.outdated();
    }
    core.effects().left(config.group());
  }

  private void show(long now) {
    GroupMembership current = memberships.current();
    own.misconfigured(current == null ? "" : current.marginProblem());
    if (own.show(now, closing, holds()) && current != null) {
      current.reportAgain();
    }
  }

  // ------------------------------------------------------------------ outgoing messages

  /**
   * Prepares for a new stream, on which a pending join and all reports are sent again.
   */
  void newStream(long now) {
    joining.forget(now);
    own.newStream();
    memberships.all().forEach(GroupMembership::reportAgain);
  }

  /**
   * Returns the progress for the next keepalive, unless it was already sent on this stream under this membership.
   */
  Optional<MemberProgress> takeProgress() {
    return memberships.current() == null ? Optional.empty() : own.takeProgress();
  }

  void repeatEndings() {
    memberships.all().forEach(GroupMembership::repeatEndings);
  }

  void speak(AgentInstant now, JoinIds joinIds, Consumer<OutboundMessage> out) {
    for (GroupMembership membership : memberships.all()) {
      membership
          .takeReport(
              now.nanos(), own.shown(), own.why(), stoppedEpoch(), closing && core.comesBack())
          .forEach(out);
    }
    claims.speak(memberships.current(), now.nanos(), out);
    if (mayJoin()) {
      OutboundMessage.Join join = joining.speak(now, joinIds, own.shown(), stoppedEpoch());
      if (join != null) {
        out.accept(join);
      }
    }
  }

  /**
   * Returns whether a join may be sent. A join implies that all work that relied on peers' promises has stopped, so it must wait for that.
   */
  private boolean mayJoin() {
    return memberships.current() == null && !closing && !memberships.mayStillRely();
  }

  private long stoppedEpoch() {
    return quiet() ? burnt.highest() : 0;
  }

  void leave(Consumer<OutboundMessage> out) {
    GroupMembership current = memberships.current();
    if (current != null) {
      out.accept(new OutboundMessage.Leave(config.group(), current.joinRevision()));
    }
  }

  // ------------------------------------------------------------------ queries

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
   * Returns what prevents the member from becoming active. A member that is closing reports nothing.
   */
  ReadinessBlocker obstacle() {
    return closing ? ReadinessBlocker.NONE : own.obstacle();
  }

  @Nullable GroupMembership current() {
    return memberships.current();
  }

  /**
   * Returns all memberships, past ones first.
   */
  List<GroupMembership> memberships() {
    return memberships.all();
  }

  /**
   * Returns whether the member holds a lease that a late reconnection would cost it.
   */
  boolean holds() {
    return memberships.holds();
  }

  /**
   * Returns the next time at which something is due without a message. Outgoing messages count only if they can be sent.
   */
  long nextWake(long now, boolean canTell) {
    long wake = Math.min(own.nextWake(now), claims.nextWake());
    GroupMembership current = memberships.current();
    if (canTell && mayJoin()) {
      wake = Math.min(wake, joining.nextWake());
    }
    if (current != null) {
      wake = Math.min(wake, current.nextAsk());
    }
    for (GroupMembership membership : memberships.all()) {
      if (canTell && membership.nextReport() > now) {
        wake = Math.min(wake, membership.nextReport());
      }
      for (LeaseLifecycle tenure : membership.tenures()) {
        wake = Math.min(wake, nextWake(membership, tenure, now));
        wake = Math.min(wake, releases.nextWake(tenure));
      }
    }
    return wake;
  }

  private long nextWake(GroupMembership membership, LeaseLifecycle tenure, long now) {
    OverrunEscalation escalation = tenure.escalation();
    if (escalation != null) {
      return escalation.nextWake();
    }
    return switch (tenure.phase()) {
      case WAITING ->
          now < promises.over()
              ? Math.min(promises.over(), tenure.promoteBy())
              : tenure.promoteBy();
      case STARTING, ACTIVE, STOPPING ->
          Math.min(
              isPromotion(tenure) ? tenure.promoteBy() : NanoTimes.NEVER,
              membership.nextDeadline(tenure));
      case STOPPED -> NanoTimes.NEVER;
    };
  }
}
