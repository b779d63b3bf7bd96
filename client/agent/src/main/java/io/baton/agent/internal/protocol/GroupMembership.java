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
 * One membership in a group, from a join until it ends. It owns the leases that were granted under it, their shared local deadline (protocol rule 11), and the reports about them.
 */
final class GroupMembership {
  /**
   * How long the report of a release is delayed. A service that stops within this time needs one report and one round instead of two.
   */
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

  /**
   * Returns the keepalive interval and connect timeout that this membership needs.
   */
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

  /**
   * Returns the safety margin, which is also how long a lease waits for confirmation after a suspension of unknown length.
   */
  long margin() {
    return core.leaseLength().margin(ttlMillis);
  }

  /**
   * Returns why the configured margin cannot work with the group's TTL, or an empty string if it can.
   */
  String marginProblem() {
    return core.leaseLength().marginProblem(ttlMillis, pace(true).keepAlive());
  }

  long demoteNanos() {
    return demoteNanos;
  }

  Collection<LeaseLifecycle> tenures() {
    return tenures.values();
  }

  /**
   * Returns whether the membership has ended, so that acknowledgements no longer cover it.
   */
  boolean ended() {
    return ended;
  }

  /**
   * Returns whether the membership has ended and has no leases left to track.
   */
  boolean over() {
    return ended && tenures.isEmpty();
  }

  // ------------------------------------------------------------------ the deadline

  /**
   * Returns when the lease's deadline next needs handling.
   */
  long nextDeadline(LeaseLifecycle tenure) {
    return unconfirmed ? NanoTimes.NEVER : tenure.until();
  }

  /**
   * Extends the deadline by the granted TTL, counted from the time at which the acknowledged message was sent (protocol rule 11). A renewal never moves the deadline back.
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
   * Handles a suspension of unknown length. No lease is valid until it is confirmed again, and a lease ends if that does not happen within the margin.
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
   * Returns when to start requesting promises: half a TTL before the deadline, so that the responses arrive in time.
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

  /**
   * Returns when the next promise requests are due.
   */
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

  /**
   * Records a peer's response. Once all peers have promised, their promises extend the one lease that they are for, as a renewal would.
   */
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

  /**
   * Returns whether work that relied on peers' promises may still be running.
   */
  boolean mayStillRely() {
    return agreement.everRelied()
        && tenures.values().stream().anyMatch(tenure -> tenure.phase() != Phase.STOPPED);
  }

  /**
   * Ends the leases whose deadline has passed, unless the group's policy lets them continue (protocol rule 15). This runs before anything else that the core does.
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
        core.effects().log(tenure + ": no coordinator has confirmed the lease; continuing on the peers' promises");
      }
    } else if (!outlastsDeadline) {
      end(tenure, Cause.DEADLINE, "", now);
    } else if (!unconfirmed) {
      core.effects().log(tenure + ": no coordinator has confirmed the lease in time; continuing under hold-if-fenced");
    }
  }

  // ------------------------------------------------------------------ assignments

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

  /**
   * Ends the membership because it is missing from a complete set (protocol rule 13), or because the session is gone. The cluster expects no more reports about it.
   */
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
   * Reconciles the leases with the latest assignment. Level-triggered. <p>The assignment may list a lease that was held under an earlier membership in the same group, and has yet to stop. Such a lease is adopted from the past membership, or it would be reported as stopped while its callbacks are still running.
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

  /**
   * Ends a revoked lease. If the lease was being released, the revocation means that its time is up, so its work is interrupted.
   */
  private void revoke(LeaseLifecycle tenure, Cause cause, boolean requested, long now) {
    if (requested || tenure.isReleaseRequested()) {
      tenure.interrupt("the lease was revoked before the work had stopped");
    }
    end(tenure, cause, "", now);
  }

  /**
   * Begins or withdraws a requested release. A lease that is stopping is never revived.
   */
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
      end(tenure, Cause.LOST, "the lease can no longer be started", now);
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

  // ------------------------------------------------------------------ lease transitions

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
   * Releases a lease on the agent's own initiative: gracefully if the cluster supports that, and immediately otherwise. Does nothing if the lease has already ended.
   * @param alwaysGraceful whether to release gracefully even if the cluster does not support that. The cluster then learns of the release only when the work has stopped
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

  /**
   * Performs the second step of a release: the lease becomes invalid, and {@code onPassive} may begin.
   */
  void stopGracefully(LeaseLifecycle tenure) {
    tenure.stopGracefully();
    moved(tenure);
  }

  /**
   * Invalidates a lease and freezes its deadline. The end is reported until the cluster takes the lease back (protocol rule 14), and the lease moves once it has stopped or expired (protocol rule 16). Does nothing if the deadline is already frozen.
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

  /**
   * Returns the deadline for stopping. A lease that continued past its deadline under {@code hold-if-fenced} does not delay a successor, so it gets the full demote deadline.
   */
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
   * Schedules the reports that are repeated with every keepalive. An ended lease is reported until the cluster removes it from the assignment (protocol rule 14). The stopped epoch is reported for as long as some member may still be working on its peers' promises.
   */
  void repeatEndings() {
    reportDue |= orders != null && orders.peers().afterPromises();
    for (LeaseLifecycle tenure : tenures.values()) {
      reportDue |= !tenure.lives() || tenure.isReleaseRequested();
    }
  }

  /**
   * Returns when the pending report may be sent, or {@link NanoTimes#NEVER} if none is pending.
   */
  long nextReport() {
    return reportDue && !lost ? reportFrom : NanoTimes.NEVER;
  }

  /**
   * Returns the report, split into parts if necessary, and marks it as sent. Returns an empty list if no report is due.
   */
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
