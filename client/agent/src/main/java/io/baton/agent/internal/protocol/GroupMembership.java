package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.agreement.PeerAgreementState;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.extension.Extendable;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.ReportSplitter;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One membership in a group, from a join until it ends. It owns the leases that were granted under
 * it, their shared {@link LocalDeadline}, and the reports about them.
 *
 * <p>A membership whose lease can go on by peers' promises becomes a <em>claimant</em> when it
 * ends. It continues as if it were cut off from the coordinators, until its lease expires, the
 * claim is refused, or the next membership {@linkplain #resume resumes} the lease (protocol rule
 * 31).
 */
public final class GroupMembership {
  /** The demote deadline until an assignment has arrived. */
  public static final long DEFAULT_DEMOTE_NANOS = 10 * NanoTimes.SECOND;

  /**
   * How long the report of a release is delayed. A service that stops within this time needs one
   * report and one round instead of two.
   */
  public static final long REPORT_DELAY = 10 * NanoTimes.MILLI;

  private final String group;
  private final long joinRevision;
  private final CoreContext context;
  private final UsedEpochs usedEpochs;
  private final LocalDeadline deadline;
  private final TreeMap<Long, LeaseLifecycle> leases = new TreeMap<>();
  private PeerAgreementState agreement;
  private boolean holdIfFenced;
  private boolean unconfirmed;
  private boolean relyingOnPeers;
  private long promoteNanos = 30 * NanoTimes.SECOND;
  private long demoteNanos = DEFAULT_DEMOTE_NANOS;
  private @Nullable Assignment latestAssignment;
  private boolean ended;
  private boolean lost;
  private boolean reportDue;
  private long reportFrom = NanoTimes.DISTANT_PAST;

  GroupMembership(
      String group, long joinRevision, long ttlMillis, CoreContext context, UsedEpochs usedEpochs) {
    this.group = group;
    this.joinRevision = joinRevision;
    this.deadline = new LocalDeadline(group, joinRevision, ttlMillis, context.durations());
    this.context = context;
    this.usedEpochs = usedEpochs;
    this.agreement = new PeerAgreementState(context.durations());
  }

  public long joinRevision() {
    return joinRevision;
  }

  SessionTiming timing(boolean usesLocks) {
    return deadline.timing(usesLocks || !leases.isEmpty());
  }

  public long deadline() {
    return deadline.at();
  }

  /**
   * Returns the safety margin, which is also how long a lease waits for confirmation after a
   * suspension of unknown length.
   */
  long margin() {
    return context.durations().margin(deadline.ttlMillis());
  }

  /**
   * Returns why the configured margin cannot work with the group's TTL, or an empty string if it
   * can.
   */
  String marginProblem() {
    return context.durations().marginProblem(deadline.ttlMillis(), timing(true).keepAlive());
  }

  /** Returns the latest assignment, or null if there is none or the membership has ended. */
  @Nullable Assignment assignment() {
    return ended ? null : latestAssignment;
  }

  long promoteNanos() {
    return promoteNanos;
  }

  long demoteNanos() {
    return demoteNanos;
  }

  Collection<LeaseLifecycle> leases() {
    return leases.values();
  }

  /** Returns whether the membership has ended, so that acknowledgements no longer cover it. */
  boolean ended() {
    return ended;
  }

  /** Returns whether the membership has ended and has no leases left to track. */
  boolean isFinished() {
    return ended && leases.isEmpty();
  }

  // ------------------------------------------------------------------ the deadline

  /** Returns when the lease's deadline next needs handling. */
  long nextDeadline(LeaseLifecycle lease) {
    return unconfirmed ? NanoTimes.NEVER : lease.expiryTime();
  }

  void renew(long sentAt, long grantedTtlMillis, @Nullable Ticket ticket, boolean usesLocks) {
    if (!ended) {
      deadline.renew(sentAt, grantedTtlMillis, ticket, usesLocks || !leases.isEmpty());
      onConfirmed();
    }
  }

  void extend(long sentAt, Extendable confirmed) {
    if (!ended && confirmed.joinRevision() == joinRevision) {
      deadline.extend(sentAt, confirmed);
      onConfirmed();
    }
  }

  @Nullable Extendable extendable() {
    return ended ? null : deadline.extendable();
  }

  /** Returns when the next acknowledgement is overdue, if an extension could then help. */
  long extensionDueAt() {
    return extendable() == null ? NanoTimes.NEVER : deadline.overdueAt();
  }

  /**
   * Returns whether a grant may begin. Just before the deadline it waits for an extension, because
   * it would otherwise lapse before that could arrive.
   */
  public boolean admitsGrantAt(long now) {
    long reserve =
        extendable() == null ? 0 : context.durations().overdueAfter(deadline.ttlMillis(), 0) * 2;
    return now + reserve < deadline.at();
  }

  private void onConfirmed() {
    if (isOnPromises()) {
      context.effects().log("group=" + group + ": the coordinators confirm the lease again");
    }
    unconfirmed = false;
    relyingOnPeers = false;
    for (LeaseLifecycle lease : leases.values()) {
      lease.extendTo(deadline.at());
    }
  }

  /**
   * Handles a suspension of unknown length. No lease is valid until it is confirmed again, and a
   * lease ends if that does not happen within the margin.
   */
  void requireReconfirmation(long now) {
    deadline.onSuspension(now);
    agreement.discardPromises();
    for (LeaseLifecycle lease : leases.values()) {
      lease.requireReconfirmation(now, margin());
    }
  }

  // ------------------------------------------------------------------ peers

  /**
   * Returns when to start requesting promises: half a TTL before the deadline, so that the
   * responses arrive in time.
   */
  private long promiseRequestsFrom() {
    return deadline.at() == NanoTimes.DISTANT_PAST
        ? NanoTimes.DISTANT_PAST
        : deadline.at() - deadline.ttlMillis() * NanoTimes.MILLI / 2;
  }

  private @Nullable LeaseLifecycle leaseEligibleForPromises() {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.wasActive()
          && lease.isRenewed()
          && agreement.mayRelyOnPromises()
          && (!ended || lost)) {
        return lease;
      }
    }
    return null;
  }

  /** Returns when the next promise requests are due. */
  long nextPromiseRequestAt() {
    return leaseEligibleForPromises() == null
        ? NanoTimes.NEVER
        : Math.max(promiseRequestsFrom(), agreement.nextRequestAt());
  }

  void requestPromises(AgentInstant now, String clusterId, String member, LongSupplier numbers) {
    LeaseLifecycle eligible = leaseEligibleForPromises();
    if (eligible != null && now.nanos() >= promiseRequestsFrom()) {
      agreement.requestPromises(
          now,
          numbers,
          (number, peer) ->
              context
                  .effects()
                  .requestPromise(
                      number,
                      peer,
                      new PromiseRequest(
                          clusterId,
                          group,
                          member,
                          eligible.epoch(),
                          peer.member(),
                          peer.incarnation())));
    }
  }

  /**
   * Records a peer's response. Once all peers have promised, their promises extend the one lease
   * that they are for, as a renewal would.
   */
  void onPromiseResponse(long number, long millis, AgentInstant now) {
    agreement.onResponse(number, millis, now);
    LeaseLifecycle eligible = leaseEligibleForPromises();
    if (eligible != null) {
      eligible.extendTo(agreement.allPromisedUntil());
    }
  }

  private void acknowledgePeers() {
    long reliedUntil = NanoTimes.DISTANT_PAST;
    for (LeaseLifecycle lease : leases.values()) {
      // Renewals do not cover a frozen lease, whose time to stop may have come from promises.
      boolean relies =
          lease.isRenewed()
              ? lease.expiryTime() > deadline.at()
              : lease.phase() == Phase.STOPPING && agreement.hasEverRelied();
      if (relies) {
        reliedUntil = Math.max(reliedUntil, lease.expiryTime());
      }
    }
    reportDue |= agreement.acknowledge(reliedUntil);
  }

  /** Returns whether only promises keep a lease valid. */
  boolean isOnPromises() {
    return relyingOnPeers && leaseEligibleForPromises() != null;
  }

  /** Returns whether the membership is gone, while its lease goes on. */
  boolean isClaimant() {
    return lost && leaseEligibleForPromises() != null;
  }

  private @Nullable LeaseLifecycle claimableLease() {
    LeaseLifecycle lease = agreement.permitsClaim() ? leaseEligibleForPromises() : null;
    return lease != null && lease.phase() == Phase.ACTIVE && !lease.isReleaseRequested()
        ? lease
        : null;
  }

  /** Returns a claimant's claim, or null if its lease is being released or is not valid now. */
  @Nullable LeaseClaim claim(long now, long seenRevision, @Nullable ReplicaUpdate replica) {
    LeaseLifecycle lease = claimableLease();
    return lease == null || !lease.isValidAt(now)
        ? null
        : new LeaseClaim(
            lease.epoch(),
            agreement.acknowledgedPeers(),
            seenRevision,
            replica == null ? null : replica.report());
  }

  /**
   * Takes over a claimant's lease and promises if the assignment lists that lease, and returns
   * whether it does.
   */
  boolean resume(GroupMembership claimant) {
    LeaseLifecycle lease = claimant.leaseEligibleForPromises();
    if (lease == null || latestAssignment == null || !isListed(latestAssignment, lease.epoch())) {
      return false;
    }
    leases.put(lease.epoch(), claimant.leases.remove(lease.epoch()));
    agreement = claimant.agreement;
    claimant.agreement = new PeerAgreementState(context.durations());
    agreement.applyPeerLists(latestAssignment.peers());
    lease.terms(terms());
    lease.extendTo(deadline.at());
    reportDue = true;
    context
        .effects()
        .log(lease + ": the coordinators have accepted the claim; the lease is resumed");
    return true;
  }

  /** Returns whether work that relied on peers' promises may still be running. */
  boolean mayStillRelyOnPeers() {
    return agreement.hasEverRelied()
        && leases.values().stream().anyMatch(lease -> lease.phase() != Phase.STOPPED);
  }

  /**
   * Ends the leases whose deadline has passed, unless the group's policy lets them continue
   * (protocol rule 15). This runs before anything else that the core does.
   */
  void expire(long now) {
    if (now < deadline.at()) {
      return;
    }
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.isRenewed()) {
        expire(lease, now);
      }
    }
    unconfirmed = holdIfFenced;
    deadline.dropSpentTicket(now);
  }

  private void expire(LeaseLifecycle lease, long now) {
    if (lease.isAwaitingReconfirmation(now)) {
      return;
    }
    if (now < lease.expiryTime()) {
      if (!relyingOnPeers) {
        relyingOnPeers = true;
        context
            .effects()
            .log(
                lease
                    + ": no coordinator has confirmed the lease; continuing on the peers'"
                    + " promises");
      }
    } else if (!holdIfFenced) {
      end(lease, Cause.DEADLINE, "", now);
    } else if (!unconfirmed) {
      context
          .effects()
          .log(
              lease
                  + ": no coordinator has confirmed the lease in time; continuing under"
                  + " hold-if-fenced");
    }
  }

  // ------------------------------------------------------------------ assignments

  void applyAssignment(Assignment assignment) {
    if (isClaimant()
        || (assignment.ended() != null && assignment.leases().isEmpty() && becomeClaimant())) {
      return; // The claim names the peer list, which therefore must not change any more.
    }
    reportDue |= latestAssignment == null; // A join says less about the member than a report.
    latestAssignment = assignment;
    InboundMessage.Timing timing = assignment.timing();
    deadline.configure(timing);
    promoteNanos = timing.promoteMillis() * NanoTimes.MILLI;
    demoteNanos = timing.demoteMillis() * NanoTimes.MILLI;
    holdIfFenced = assignment.onCoordinatorLoss() == CoordinatorLossPolicy.HOLD_IF_FENCED;
    unconfirmed &= holdIfFenced;
    LeaseTerms terms = terms();
    leases.values().forEach(lease -> lease.terms(terms));
    ended |= assignment.ended() != null;
    agreement.applyPeerLists(assignment.peers());
  }

  private LeaseTerms terms() {
    return new LeaseTerms(deadline.ttlMillis() * NanoTimes.MILLI, demoteNanos, holdIfFenced);
  }

  /**
   * Ends the membership because it is missing from a complete set (protocol rule 13), or because
   * the session is gone. The cluster expects no more reports about it.
   */
  void markLost(long now) {
    if (!isClaimant() && !becomeClaimant()) {
      abandon(now);
    }
  }

  /** Like {@link #markLost}, but also ends a lease that could be claimed. */
  void abandon(long now) {
    endAll(Cause.LOST, now);
    forget();
  }

  private boolean becomeClaimant() {
    LeaseLifecycle lease = claimableLease();
    if (lease != null) {
      forget();
      context.effects().log(lease + ": the membership has ended; claiming the lease");
    }
    return lease != null;
  }

  private void forget() {
    ended = true;
    lost = true;
    latestAssignment = null;
    leases.values().removeIf(lease -> lease.phase() == Phase.STOPPED);
  }

  void endAll(Cause cause, long now) {
    for (LeaseLifecycle lease : leases.values()) {
      end(lease, cause, "", now);
    }
  }

  /**
   * Reconciles the leases with the latest assignment. Level-triggered.
   *
   * <p>The assignment may list a lease that was held under an earlier membership in the same group,
   * and has yet to stop. Such a lease is adopted from the past membership, or it would be reported
   * as stopped while its callbacks are still running.
   */
  void reconcile(long now, long startFrom, boolean closing, List<GroupMembership> past) {
    acknowledgePeers();
    Assignment assignment = latestAssignment;
    if (assignment == null) {
      return;
    }
    for (AssignedLease assigned : assignment.leases()) {
      LeaseLifecycle lease = leases.get(assigned.epoch());
      if (lease == null) {
        lease = adoptFromEarlierMembership(assigned.epoch(), past, now);
      }
      if (lease == null) {
        lease = acceptGrant(assigned, now, startFrom, closing);
      } else if (assigned.revoked() != null) {
        revoke(lease, assigned.revoked(), assigned.release() != null, now);
      } else {
        applyReleaseRequest(lease, assigned.release(), now);
      }
      lease.attempt(assigned.attempt());
    }
    if (leases.size() > assignment.leases().size()) {
      dropUnlisted(assignment, now);
    }
  }

  /**
   * Ends a revoked lease. If the lease was being released, the revocation means that its time is
   * up, so its work is interrupted after a grace period.
   */
  private void revoke(LeaseLifecycle lease, Cause cause, boolean requested, long now) {
    if (requested || lease.isReleaseRequested()) {
      if (lease.isStartingOrActive()) {
        lease.grace().begin(now + GracePeriod.MAX_NANOS, false);
      }
      lease.requestInterrupt("the lease was revoked before the work had stopped");
    }
    end(lease, cause, "", now);
  }

  /** Begins or withdraws a requested release. A lease that is stopping is never revived. */
  private void applyReleaseRequest(LeaseLifecycle lease, @Nullable Cause request, long now) {
    LeaseRelease release = lease.release();
    if (release == null && request != null) {
      release(lease, LeaseRelease.requested(request, now), now);
    }
    if (release == null || release.byHolder()) {
      return;
    }
    if (!lease.isStartingOrActive()) {
      reportDue |= lease.withdrawn(request == null);
    } else if (request == null) {
      lease.setRelease(null);
      context.effects().admissionChanged(lease);
    }
  }

  private @Nullable LeaseLifecycle adoptFromEarlierMembership(
      long epoch, List<GroupMembership> past, long now) {
    for (GroupMembership earlier : past) {
      LeaseLifecycle lease = earlier == this ? null : earlier.leases.get(epoch);
      if (lease != null) {
        earlier.end(lease, Cause.LOST, "", now);
        earlier.leases.remove(epoch);
        leases.put(epoch, lease);
        reportDue = true;
        return lease;
      }
    }
    return null;
  }

  boolean holds(LeaseLifecycle lease) {
    return leases.get(lease.epoch()) == lease;
  }

  private LeaseLifecycle acceptGrant(
      AssignedLease assigned, long now, long startFrom, boolean closing) {
    LeaseLifecycle lease =
        new LeaseLifecycle(
            group,
            assigned.slot(),
            assigned.epoch(),
            Math.max(now, startFrom) + promoteNanos,
            terms());
    leases.put(assigned.epoch(), lease);
    if (assigned.revoked() != null) {
      end(lease, assigned.revoked(), "", now);
    } else if (closing) {
      end(lease, Cause.CLOSING, "", now);
    } else if (ended || usedEpochs.isUsed(assigned.slot(), assigned.epoch())) {
      end(lease, Cause.LOST, "the lease can no longer be started", now);
    } else if (assigned.release() != null) {
      end(lease, assigned.release(), "", now);
    }
    return lease;
  }

  private void dropUnlisted(Assignment assignment, long now) {
    for (Iterator<LeaseLifecycle> all = leases.values().iterator(); all.hasNext(); ) {
      LeaseLifecycle lease = all.next();
      if (!isListed(assignment, lease.epoch())) {
        end(lease, Cause.LOST, "", now);
        if (lease.phase() == Phase.STOPPED) {
          all.remove();
        }
      }
    }
  }

  private static boolean isListed(Assignment assignment, long epoch) {
    for (AssignedLease assigned : assignment.leases()) {
      if (assigned.epoch() == epoch) {
        return true;
      }
    }
    return false;
  }

  // ------------------------------------------------------------------ lease transitions

  void start(LeaseLifecycle lease, long now) {
    usedEpochs.markUsed(lease.slot(), lease.epoch());
    lease.start(deadline.at(), now + promoteNanos);
    context.effects().phaseChanged(lease); // A report does not list a lease that is starting.
  }

  void onStarted(LeaseLifecycle lease, long now) {
    lease.markActive(now);
    onPhaseChanged(lease);
  }

  /**
   * Releases a lease on the agent's own initiative. The lease is renewed while its work stops. Does
   * nothing if the lease has already ended.
   */
  void relinquish(LeaseLifecycle lease, Cause cause, String detail, long now) {
    LeaseRelease existing = lease.release();
    if (!lease.isLive() || (existing != null && existing.byHolder())) {
      return;
    }
    if (lease.isStartingOrActive()) {
      reportDue = true;
      delayReport(now);
      release(lease, LeaseRelease.byHolder(cause, detail, now), now);
    } else {
      end(lease, cause, detail, now);
    }
  }

  private void release(LeaseLifecycle lease, LeaseRelease release, long now) {
    if (lease.isStartingOrActive()) {
      lease.setRelease(release);
      context.effects().admissionChanged(lease);
    } else if (lease.phase() == Phase.WAITING) {
      end(lease, release.cause(), release.detail(), now);
    }
  }

  /**
   * Performs the second step of a release: the lease becomes invalid, and {@code onPassive} may
   * begin.
   */
  void stopGracefully(LeaseLifecycle lease) {
    lease.stopGracefully();
    onPhaseChanged(lease);
  }

  /**
   * Invalidates a lease and freezes its deadline. The end is reported until the cluster takes the
   * lease back (protocol rule 14), and the lease moves once it has stopped or expired (protocol
   * rule 16). Does nothing if the deadline is already frozen.
   */
  void end(LeaseLifecycle lease, Cause cause, String detail, long now) {
    if (lease.phase() == Phase.WAITING) {
      usedEpochs.markUsed(lease.slot(), lease.epoch());
      lease.cancel(cause, detail);
      onPhaseChanged(lease);
    } else if (lease.isRenewed()) {
      boolean wasStopping = lease.phase() == Phase.STOPPING;
      long demoteBy = now + demoteNanos;
      long frozen = frozenDeadline(lease, cause, now, demoteBy);
      long stopBy =
          cause == Cause.LOST || lease.isAwaitingReconfirmation(now)
              ? NanoTimes.DISTANT_PAST
              : frozen;
      long margin =
          context
              .durations()
              .margin(
                  lease.expiryTime() > deadline.at()
                      ? GivenPromises.PROMISE_MILLIS
                      : deadline.ttlMillis());
      lease.end(cause, detail, new OverrunEscalation(frozen, now, margin, demoteBy), stopBy);
      if (wasStopping) {
        reportDue = true;
        context.effects().log(lease + ": the lease is no longer renewed (" + cause + ")");
      } else {
        onPhaseChanged(lease);
      }
      if (!lease.isReleaseRequested() && (cause == Cause.CLOSING || cause == Cause.RESIGNED)) {
        delayReport(now);
      }
    }
  }

  private void delayReport(long now) {
    if (reportFrom <= now) {
      reportFrom = now + REPORT_DELAY;
    }
  }

  /**
   * Returns the deadline for stopping. A lease that continued past its deadline under {@code
   * hold-if-fenced} does not delay a successor, so it gets the full demote deadline.
   */
  private long frozenDeadline(LeaseLifecycle lease, Cause cause, long now, long demoteBy) {
    if (holdIfFenced && now >= deadline.at()) {
      return demoteBy;
    }
    return cause == Cause.LOST ? Math.min(lease.expiryTime(), now) : lease.expiryTime();
  }

  /** The report is delayed, because the tasks of many slots open at about the same time. */
  void onOpened(LeaseLifecycle lease, long now) {
    lease.opening(false);
    reportDue = true;
    delayReport(now);
  }

  void onStopped(LeaseLifecycle lease) {
    lease.markStopped();
    onPhaseChanged(lease);
    if (leases.values().stream().noneMatch(each -> each.phase() == Phase.STOPPING)) {
      reportFrom = NanoTimes.DISTANT_PAST;
    }
    if (lost) {
      leases.remove(lease.epoch());
    }
  }

  private void onPhaseChanged(LeaseLifecycle lease) {
    reportDue = true;
    context.effects().phaseChanged(lease);
  }

  // ------------------------------------------------------------------ reports

  /** Returns whether the assignment still shows a lease as working that does not work. */
  boolean hasUnreportedFailure(boolean unhealthyUnreported) {
    Assignment assignment = assignment();
    return assignment != null
        && assignment.leases().stream()
            .filter(assigned -> assigned.revoked() == null)
            .anyMatch(assigned ->
                unhealthyUnreported || isGivenUp(leases.get(assigned.epoch()), assigned));
  }

  private static boolean isGivenUp(@Nullable LeaseLifecycle lease, AssignedLease assigned) {
    return lease != null
        && (lease.phase() == Phase.STOPPED
            || (!lease.isLive() && !lease.isRenewed())
            || (lease.isReleaseRequested() && assigned.release() == null));
  }

  /** Returns whether the coordinators wait for the claim of another member. */
  boolean awaitsClaim() {
    Assignment assignment = assignment();
    return assignment != null && assignment.peers().awaitsClaim();
  }

  void reportAgain() {
    reportDue = true;
  }

  /**
   * Schedules the reports that are repeated with every keepalive. An ended lease is reported until
   * the cluster removes it from the assignment (protocol rule 14). The stopped epoch is reported
   * for as long as some member may still be working on its peers' promises.
   */
  void repeatEndReports() {
    reportDue |= latestAssignment != null && latestAssignment.peers().afterPromises();
    for (LeaseLifecycle lease : leases.values()) {
      reportDue |= !lease.isLive() || lease.isReleaseRequested();
    }
  }

  /** Returns when the pending report may be sent, or {@link NanoTimes#NEVER} if none is pending. */
  long nextReport() {
    return reportDue && !lost ? reportFrom : NanoTimes.NEVER;
  }

  /**
   * Returns the report, split into parts if necessary, and marks it as sent. Returns an empty list
   * if no report is due.
   */
  List<OutboundMessage.Report> takeReport(
      long now,
      ReportedState state,
      StartConfirmation confirmation,
      long stoppedEpoch,
      boolean expectsRestart,
      boolean promising,
      @Nullable ReplicaUpdate replica) {
    if (now < nextReport()) {
      return List.of();
    }
    reportDue = false;
    if (!ended) {
      state.readinessDelivery().onSent(now);
    }
    List<OutboundMessage.Report> reports = new ArrayList<>();
    for (ReportSplitter.Part part : ReportSplitter.split(leases.values())) {
      reports.add(
          new OutboundMessage.Report(
              group,
              joinRevision,
              state.reportedReadiness(),
              state.reason(),
              part.started,
              part.lapsed,
              part.stopped,
              agreement.acknowledgedRevision(),
              stoppedEpoch,
              expectsRestart,
              new OutboundMessage.Releases(part.releasing, part.demoting, part.forced),
              replica,
              part.started.stream()
                  .filter(each -> confirmation.isUnconfirmed(each.epoch()))
                  .toList(),
              state.obstacle(),
              awaitsClaim() && !promising));
    }
    return reports;
  }
}
