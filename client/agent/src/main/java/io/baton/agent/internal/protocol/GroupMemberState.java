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
 * The agent's place in one group. It is longer than most classes, since all that may happen to a
 * member is in it, one short method each: what the cluster, the other members, the service and the
 * clock say, and what is to be said then.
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

  /** The process begins. */
  void begin(long now) {
    promises.begin(now);
  }

  // ------------------------------------------------------------------ what the cluster says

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
   * An assignment may come before the answer to its join: it is kept until the membership is known.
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
   * A membership that ended before the agent knew of it still has leases that wait for a Stopped.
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

  // ------------------------------------------------------------------ what other members say

  /** An active of the group asks for the promise to start nothing for a while. */
  PromiseResponse asked(PromiseRequest ask, long now) {
    String refusal = refusal(ask);
    return refusal == null ? promises.give(now) : PromiseResponse.refused(refusal);
  }

  private @Nullable String refusal(PromiseRequest ask) {
    if (!ask.peer().equals(config.member()) || !ask.incarnation().equals(config.incarnation())) {
      return "this is another process";
    }
    if (closing) {
      return "closing";
    }
    if (!quiet()) {
      return "active, or about to be, or not quite passive yet";
    }
    return burnt.highest() > ask.epoch() ? "there was a later epoch: " + burnt.highest() : null;
  }

  /** Asks the others for theirs, where the lease is about to need them. */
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
   * @param unmeasured whether nobody knows for how long
   */
  void suspended(long before, long now, boolean unmeasured) {
    promises.suspended(before, now);
    if (unmeasured) {
      memberships.all().forEach(membership -> membership.doubt(now));
      GroupMembership current = memberships.current();
      claims.doubt(now, current == null ? 0 : current.margin());
    }
  }

  // ------------------------------------------------------------------ what the service says

  void readiness(Readiness next, String why) {
    GroupMembership current = memberships.current();
    if (own.readiness(next, why) && current != null) {
      current.reportAgain();
    }
  }

  void progress(MemberProgress next) {
    own.progress(next);
  }

  /** Ends what is active. A failure holds the member back for longer. */
  void resign(boolean failed, String detail, long now) {
    GroupMembership membership = memberships.current();
    if (membership != null) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        resign(membership, tenure, failed, detail, now);
      }
    }
  }

  /** A late word about an epoch that has ended says nothing about the one that is active now. */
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

  /** The service has failed: ends what is active at once, as a failure. */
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

  /** onPassive has stopped the service, but by force. */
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
        own.resigned(now); // counted from the end of the stop, or the lease could come right back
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

  /** A call that was interrupted for the sake of another lease says nothing about the member. */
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
   *
   * @param interruptAt when work that has not stopped is interrupted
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

  /** The agent is closed and renews nothing any more: freezes the deadlines that are left. */
  void closed(long now) {
    memberships.all().forEach(membership -> membership.endAll(Cause.CLOSING, now));
  }

  /** The leases and locks that are still in use, human-readable. */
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

  /** Whether no callback is running nor will be. */
  boolean quiet() {
    return callbacks.idle() && memberships.stopped();
  }

  // ------------------------------------------------------------------ level-triggered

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
   * Rule 15: promotions that take too long are given up, callbacks that overrun an ended lease are
   * escalated.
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

  /** A grant that only waited for another lease's graceful stop is returned, and is no failure. */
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

  /** A release does not lift the promote deadline of an onActive that is still running. */
  private boolean isPromotion(LeaseLifecycle tenure) {
    return tenure.phase() == Phase.WAITING
        || tenure.phase() == Phase.STARTING
        || callbacks.isStarting(tenure);
  }

  /** A membership that ended becomes a past one, and the seat joins again. */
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

  // ------------------------------------------------------------------ what to send

  /** A new stream: an unanswered join is asked again, and every report is repeated. */
  void newStream(long now) {
    joining.forget(now);
    own.newStream();
    memberships.all().forEach(GroupMembership::reportAgain);
  }

  /** What a keepalive has to say that was not said on this stream under this membership. */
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

  /** A join says that what relied on others has stopped, so it waits for that. */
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

  // ------------------------------------------------------------------ looks

  LockClaims claims() {
    return claims;
  }

  OutageTracker outage() {
    return outage;
  }

  MemberConfig config() {
    return config;
  }

  /** What keeps the member from being active; of one that is closing, nothing. */
  ReadinessBlocker obstacle() {
    return closing ? ReadinessBlocker.NONE : own.obstacle();
  }

  @Nullable GroupMembership current() {
    return memberships.current();
  }

  /** Past ones first. */
  List<GroupMembership> memberships() {
    return memberships.all();
  }

  /** Whether it holds anything that a late reconnection would cost. */
  boolean holds() {
    return memberships.holds();
  }

  /** When something is due without a message; what is to be said only where it could be sent. */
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
