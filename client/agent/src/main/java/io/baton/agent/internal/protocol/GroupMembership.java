package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Order;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One stay in a group, from a join to its end, with a deadline of its own (rule 11) and the tenures
 * held under it. Long, since the deadline, the tenures and what was reported of them change
 * together.
 */
final class GroupMembership {
  /** A service that stops at once is worth one report, not two, and so one round. */
  static final long TOGETHER = 10 * NanoTimes.MILLI;

  private final String group;
  private final long joinRevision;
  private final CoreContext core;
  private final UsedEpochs burnt;
  private final PeerAgreementState agreement;
  private final TreeMap<Long, LeaseLifecycle> tenures = new TreeMap<>();
  private long ttlMillis;
  private long keepaliveMillis;
  private boolean outlastsDeadline;
  private boolean acceptsReleasing;
  private boolean unconfirmed;
  private boolean relying;
  private long deadline = NanoTimes.NEVER_YET;
  private long promoteNanos = 30 * NanoTimes.SECOND;
  private long demoteNanos = 10 * NanoTimes.SECOND;
  private @Nullable Assignment orders;
  private boolean ended;
  private boolean lost;
  private boolean reportDue;
  private long reportFrom = NanoTimes.NEVER_YET;

  GroupMembership(
      String group, long joinRevision, long ttlMillis, CoreContext core, UsedEpochs burnt) {
    this.group = group;
    this.joinRevision = joinRevision;
    this.ttlMillis = ttlMillis;
    this.core = core;
    this.burnt = burnt;
    this.agreement = new PeerAgreementState(core.leaseLength());
  }

  long joinRevision() {
    return joinRevision;
  }

  /** How often it wants to be renewed. */
  SessionTiming pace(boolean usesLocks) {
    if (keepaliveMillis != 0) {
      return new SessionTiming(
          keepaliveMillis * NanoTimes.MILLI, 2 * keepaliveMillis * NanoTimes.MILLI);
    }
    return NanoTimes.pace(ttlMillis, usesLocks || !tenures.isEmpty());
  }

  long deadline() {
    return deadline;
  }

  /** For how long what is in doubt waits to be confirmed. */
  long margin() {
    return core.leaseLength().margin(ttlMillis);
  }

  /** Why the configured margin cannot work with the group's TTL; empty if it can. */
  String marginProblem() {
    return core.leaseLength().marginProblem(ttlMillis, pace(true).keepAlive());
  }

  long demoteNanos() {
    return demoteNanos;
  }

  Collection<LeaseLifecycle> tenures() {
    return tenures.values();
  }

  /** Whether no acknowledgement covers it any more. */
  boolean ended() {
    return ended;
  }

  /** Whether nothing is left of it: it has ended and all it held has left its set. */
  boolean over() {
    return ended && tenures.isEmpty();
  }

  // ------------------------------------------------------------------ the deadline

  /** When the deadline has something to end, or to say. */
  long nextDeadline(LeaseLifecycle tenure) {
    return unconfirmed ? NanoTimes.NEVER : tenure.until();
  }

  /**
   * Rule 11: counted from the sending of what was acknowledged, by the TTL the acknowledgement
   * grants; only ever raised.
   */
  void renew(long sentAt, long grantedTtlMillis) {
    if (ended) {
      return;
    }
    ttlMillis = grantedTtlMillis;
    deadline = Math.max(deadline, core.leaseLength().deadline(sentAt, grantedTtlMillis));
    unconfirmed = false;
    relying = false;
    for (LeaseLifecycle tenure : tenures.values()) {
      tenure.raise(deadline);
    }
  }

  /**
   * Time has passed, and nobody knows how much: nothing is valid before it is confirmed anew, and
   * what is not within the margin ends.
   */
  void doubt(long now) {
    deadline = Math.min(deadline, now);
    agreement.doubt();
    for (LeaseLifecycle tenure : tenures.values()) {
      tenure.doubt(now, margin());
    }
  }

  // ------------------------------------------------------------------ peers

  /**
   * Half of the TTL without a word is time to ask the others, so that they have answered in time.
   */
  private long reliesFrom() {
    return deadline - ttlMillis * NanoTimes.MILLI / 2;
  }

  private @Nullable LeaseLifecycle whatPeersMayCarry() {
    for (LeaseLifecycle tenure : tenures.values()) {
      if (tenure.wasActive() && tenure.isRenewed() && agreement.mayRely() && !ended) {
        return tenure;
      }
    }
    return null;
  }

  /** When the next questions to the others are due. */
  long nextAsk() {
    return whatPeersMayCarry() == null
        ? NanoTimes.NEVER
        : Math.max(reliesFrom(), agreement.nextAsk());
  }

  void ask(AgentInstant now, String clusterId, String member, LongSupplier numbers) {
    LeaseLifecycle carried = whatPeersMayCarry();
    if (carried != null && now.nanos() >= reliesFrom()) {
      agreement.ask(
          now,
          numbers,
          (number, peer) ->
              core.effects()
                  .ask(
                      number,
                      peer,
                      new PromiseRequest(
                          clusterId,
                          group,
                          member,
                          carried.epoch(),
                          peer.member(),
                          peer.incarnation())));
    }
  }

  /** What every peer has promised carries that lease as a confirmation would, and no other one. */
  void answered(long number, long millis, AgentInstant now) {
    agreement.answered(number, millis, now);
    LeaseLifecycle carried = whatPeersMayCarry();
    if (carried != null) {
      carried.raise(agreement.until());
    }
  }

  private void acknowledgePeers() {
    long countedOn = NanoTimes.NEVER_YET;
    for (LeaseLifecycle tenure : tenures.values()) {
      if (tenure.isRenewed() && tenure.until() > deadline) {
        countedOn = Math.max(countedOn, tenure.until());
      }
    }
    reportDue |= agreement.acknowledge(countedOn);
  }

  /** Whether what it had by its peers' word may still be at work. */
  boolean mayStillRely() {
    return agreement.everRelied()
        && tenures.values().stream().anyMatch(tenure -> tenure.phase() != Phase.STOPPED);
  }

  /**
   * Rule 15: ends what the deadline has overtaken, where the group's spec does not let it work on;
   * runs before every other thing the core does.
   */
  void expire(long now) {
    if (now < deadline) {
      return;
    }
    for (LeaseLifecycle tenure : tenures.values()) {
      if (tenure.isRenewed()) {
        expire(tenure, now);
      }
    }
    unconfirmed = outlastsDeadline;
  }

  private void expire(LeaseLifecycle tenure, long now) {
    if (tenure.isInDoubt(now)) {
      return;
    }
    if (now < tenure.until()) {
      if (!relying) {
        relying = true;
        core.effects().log(tenure + ": no coordinator confirms it, its peers let it work on");
      }
    } else if (!outlastsDeadline) {
      end(tenure, Cause.DEADLINE, "", now);
    } else if (!unconfirmed) {
      core.effects().log(tenure + ": works on, no coordinator has confirmed it in time");
    }
  }

  // ------------------------------------------------------------------ orders

  void follow(Assignment assignment) {
    orders = assignment;
    ttlMillis = assignment.ttlMillis();
    promoteNanos = assignment.promoteMillis() * NanoTimes.MILLI;
    demoteNanos = assignment.demoteMillis() * NanoTimes.MILLI;
    keepaliveMillis = assignment.keepaliveMillis();
    outlastsDeadline = assignment.onCoordinatorLoss() == CoordinatorLossPolicy.HOLD_IF_FENCED;
    unconfirmed &= outlastsDeadline;
    LeaseTerms terms = terms();
    tenures.values().forEach(tenure -> tenure.terms(terms));
    reportDue |= assignment.acceptsReleasing() && !acceptsReleasing;
    acceptsReleasing = assignment.acceptsReleasing();
    ended |= assignment.ended() != null;
    agreement.follow(assignment.peers());
  }

  private LeaseTerms terms() {
    return new LeaseTerms(ttlMillis * NanoTimes.MILLI, demoteNanos, outlastsDeadline);
  }

  /** Rule 13: absent from a complete set, or the session is gone. Nobody is left to be told. */
  void lose(long now) {
    ended = true;
    lost = true;
    orders = null;
    endAll(Cause.LOST, now);
    tenures.values().removeIf(tenure -> tenure.phase() == Phase.STOPPED);
  }

  void endAll(Cause cause, long now) {
    for (LeaseLifecycle tenure : tenures.values()) {
      end(tenure, cause, "", now);
    }
  }

  /**
   * Level-triggered: brings the tenures in line with the present orders. They may name what was
   * held under an earlier membership of the same group and has still to stop: that is taken over
   * from the past, or it would count as stopped while its callbacks run.
   */
  void reconcile(long now, long startFrom, boolean closing, List<GroupMembership> past) {
    acknowledgePeers();
    Assignment present = orders;
    if (present == null) {
      return;
    }
    for (Order order : present.orders()) {
      LeaseLifecycle tenure = tenures.get(order.epoch());
      if (tenure == null) {
        tenure = takeOver(order.epoch(), past, now);
      }
      if (tenure == null) {
        take(order, now, startFrom, closing);
      } else if (order.revoked() != null) {
        revoke(tenure, order.revoked(), order.release() != null, now);
      } else {
        followRequest(tenure, order.release(), now);
      }
    }
    if (tenures.size() > present.orders().size()) {
      dropWhatLeft(present, now);
    }
  }

  /** The revocation of a lease that is being released means that its time is up. */
  private void revoke(LeaseLifecycle tenure, Cause cause, boolean requested, long now) {
    if (requested || tenure.isReleaseRequested()) {
      tenure.interrupt("the lease was revoked before the work had stopped");
    }
    end(tenure, cause, "", now);
  }

  /** Begins or withdraws a requested release. A tenure that is stopping is never revived. */
  private void followRequest(LeaseLifecycle tenure, @Nullable Cause request, long now) {
    LeaseRelease release = tenure.release();
    if (release == null && request != null) {
      release(tenure, LeaseRelease.requested(request, now), now);
    }
    if (release == null || release.byHolder()) {
      return;
    }
    if (!tenure.counts()) {
      reportDue |= tenure.withdrawn(request == null);
    } else if (request == null) {
      tenure.releaseFor(null);
      core.effects().admissionChanged(tenure);
    }
  }

  private @Nullable LeaseLifecycle takeOver(long epoch, List<GroupMembership> past, long now) {
    for (GroupMembership earlier : past) {
      LeaseLifecycle tenure = earlier == this ? null : earlier.tenures.get(epoch);
      if (tenure != null) {
        earlier.end(tenure, Cause.LOST, "", now);
        earlier.tenures.remove(epoch);
        tenures.put(epoch, tenure);
        reportDue = true;
        return tenure;
      }
    }
    return null;
  }

  boolean holds(LeaseLifecycle tenure) {
    return tenures.get(tenure.epoch()) == tenure;
  }

  private void take(Order order, long now, long startFrom, boolean closing) {
    LeaseLifecycle tenure =
        new LeaseLifecycle(
            group, order.slot(), order.epoch(), Math.max(now, startFrom) + promoteNanos, terms());
    tenures.put(order.epoch(), tenure);
    if (order.revoked() != null) {
      end(tenure, order.revoked(), "", now);
    } else if (closing) {
      end(tenure, Cause.CLOSING, "", now);
    } else if (ended || burnt.isBurnt(order.slot(), order.epoch())) {
      end(tenure, Cause.LOST, "not startable any more", now);
    } else if (order.release() != null) {
      end(tenure, order.release(), "", now);
    }
  }

  private void dropWhatLeft(Assignment present, long now) {
    for (Iterator<LeaseLifecycle> all = tenures.values().iterator(); all.hasNext(); ) {
      LeaseLifecycle tenure = all.next();
      if (!listed(present, tenure.epoch())) {
        end(tenure, Cause.LOST, "", now);
        if (tenure.phase() == Phase.STOPPED) {
          all.remove();
        }
      }
    }
  }

  private static boolean listed(Assignment present, long epoch) {
    for (Order order : present.orders()) {
      if (order.epoch() == epoch) {
        return true;
      }
    }
    return false;
  }

  // ------------------------------------------------------------------ the life of a tenure

  void start(LeaseLifecycle tenure, long now) {
    burnt.burn(tenure.slot(), tenure.epoch());
    tenure.start(deadline, now + promoteNanos);
    moved(tenure);
  }

  void started(LeaseLifecycle tenure, long now) {
    tenure.started(now);
    moved(tenure);
  }

  /**
   * Gives a lease up on the agent's own initiative: gracefully if the cluster supports that, and
   * otherwise at once. Does nothing to what has ended before.
   *
   * @param alwaysGraceful whether to release gracefully even if the cluster does not support that.
   *     The cluster then learns of the release only when the work has stopped
   */
  void giveUp(LeaseLifecycle tenure, Cause cause, String detail, long now, boolean alwaysGraceful) {
    LeaseRelease present = tenure.release();
    if (!tenure.lives() || (present != null && present.byHolder())) {
      return;
    }
    if ((acceptsReleasing || alwaysGraceful) && tenure.counts()) {
      reportDue = true;
      delayReport(now);
      release(tenure, LeaseRelease.byHolder(cause, detail, now), now);
    } else {
      end(tenure, cause, detail, now);
    }
  }

  private void release(LeaseLifecycle tenure, LeaseRelease release, long now) {
    if (tenure.counts()) {
      tenure.releaseFor(release);
      core.effects().admissionChanged(tenure);
    } else if (tenure.phase() == Phase.WAITING) {
      end(tenure, release.cause(), release.detail(), now);
    }
  }

  /** The second step of a release: the lease becomes invalid, and onPassive may begin. */
  void stopGracefully(LeaseLifecycle tenure) {
    tenure.stopGracefully();
    moved(tenure);
  }

  /**
   * Rules 14 and 16: invalid from here on, its deadline frozen; does nothing to what was frozen
   * before.
   */
  void end(LeaseLifecycle tenure, Cause cause, String detail, long now) {
    if (tenure.phase() == Phase.WAITING) {
      burnt.burn(tenure.slot(), tenure.epoch());
      tenure.cancel(cause, detail);
      moved(tenure);
    } else if (tenure.isRenewed()) {
      boolean wasStopping = tenure.phase() == Phase.STOPPING;
      long demoteBy = now + demoteNanos;
      long frozen = frozenDeadline(tenure, cause, now, demoteBy);
      long stopBy = cause == Cause.LOST || tenure.isInDoubt(now) ? NanoTimes.NEVER_YET : frozen;
      long margin =
          core.leaseLength().margin(tenure.until() > deadline ? GivenPromises.MILLIS : ttlMillis);
      tenure.end(cause, detail, new OverrunEscalation(frozen, now, margin, demoteBy), stopBy);
      if (wasStopping) {
        reportDue = true;
        core.effects().log(tenure + ": the lease is no longer renewed (" + cause + ")");
      } else {
        moved(tenure);
      }
      if (!tenure.isReleaseRequested() && (cause == Cause.CLOSING || cause == Cause.RESIGNED)) {
        delayReport(now);
      }
    }
  }

  private void delayReport(long now) {
    if (reportFrom <= now) {
      reportFrom = now + TOGETHER;
    }
  }

  /** What worked on past its deadline keeps nobody waiting, and has its time to stop. */
  private long frozenDeadline(LeaseLifecycle tenure, Cause cause, long now, long demoteBy) {
    if (outlastsDeadline && now >= deadline) {
      return demoteBy;
    }
    return cause == Cause.LOST ? Math.min(tenure.until(), now) : tenure.until();
  }

  void stopped(LeaseLifecycle tenure) {
    tenure.stopped();
    moved(tenure);
    if (tenures.values().stream().noneMatch(each -> each.phase() == Phase.STOPPING)) {
      reportFrom = NanoTimes.NEVER_YET;
    }
    if (lost) {
      tenures.remove(tenure.epoch());
    }
  }

  private void moved(LeaseLifecycle tenure) {
    reportDue = true;
    core.effects().moved(tenure);
  }

  // ------------------------------------------------------------------ reports

  void reportAgain() {
    reportDue = true;
  }

  /**
   * Rule 14: what has ended is said with every keepalive until the lease has left its set; and that
   * all has stopped for as long as somebody may be at work by its peers' word.
   */
  void repeatEndings() {
    reportDue |= orders != null && orders.peers().afterPromises();
    for (LeaseLifecycle tenure : tenures.values()) {
      reportDue |= !tenure.lives() || tenure.isReleaseRequested();
    }
  }

  /** When a report that is due may go. */
  long nextReport() {
    return reportDue && !lost ? reportFrom : NanoTimes.NEVER;
  }

  /** The report, if one is due, in as many parts as it takes; due no more. */
  List<OutboundMessage.Report> takeReport(
      long now, Readiness readiness, String detail, long stoppedEpoch, boolean returns) {
    if (now < nextReport()) {
      return List.of();
    }
    reportDue = false;
    List<OutboundMessage.Report> reports = new ArrayList<>();
    for (ReportSplitter.Part part : ReportSplitter.of(tenures.values())) {
      if (!acceptsReleasing) {
        part.replaceReleasesWithLapses();
      }
      reports.add(
          new OutboundMessage.Report(
              group,
              joinRevision,
              readiness,
              detail,
              part.started,
              part.lapsed,
              part.stopped,
              agreement.said(),
              stoppedEpoch,
              returns,
              part.releasing,
              part.demoting,
              // Sent at every feature level, because the level may rise before the report arrives.
              part.forced));
    }
    return reports;
  }
}
