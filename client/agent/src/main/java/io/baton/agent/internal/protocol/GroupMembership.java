package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.extension.Extendable;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.ReportSplitter;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.LeaseTerms;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One membership in a group, from a join until the cluster has forgotten it. It holds what the
 * coordinators have said about the join, which is its latest assignment and its {@link
 * LocalDeadline}, and it schedules the reports. A lease can outlast its membership, and so belongs
 * to the group's {@link LeaseTable}.
 */
public final class GroupMembership {
  /** The demote deadline until an assignment has arrived. */
  public static final long DEFAULT_DEMOTE_NANOS = 10 * NanoTimes.SECOND;

  /**
   * How long the report of a release is delayed. A service that stops within this time needs one
   * report and one round instead of two.
   */
  public static final long REPORT_DELAY = 10 * NanoTimes.MILLI;

  private enum State {
    CURRENT,

    /** Acknowledgements no longer cover it, but the cluster waits for its leases to stop. */
    ENDED,

    /** The cluster expects no more reports about it. */
    LOST
  }

  /**
   * What a report says about the member, in addition to its leases.
   *
   * @param peersRevision the newest peer list that the member acknowledges, or 0
   * @param stoppedEpoch the epoch up to which all of the member's work has stopped, or 0
   * @param promisesEndedBelow the floor of this member's promises, or 0 while one is valid
   */
  record MemberFacts(
      ReportedState state,
      long peersRevision,
      long stoppedEpoch,
      boolean expectsRestart,
      long promisesEndedBelow,
      @Nullable ReplicaUpdate replica,
      @Nullable WorkTimes times) {}

  private final String group;
  private final long joinRevision;
  private final LeaseDurations durations;
  private final LocalDeadline deadline;
  private State state = State.CURRENT;
  private @Nullable Assignment latestAssignment;
  private LeaseTerms terms;
  private long promoteNanos = 30 * NanoTimes.SECOND;
  private boolean reportDue;
  private long reportFrom = NanoTimes.DISTANT_PAST;

  GroupMembership(String group, long joinRevision, long ttlMillis, LeaseDurations durations) {
    this.group = group;
    this.joinRevision = joinRevision;
    this.durations = durations;
    this.deadline = new LocalDeadline(group, joinRevision, ttlMillis, durations);
    this.terms = new LeaseTerms(ttlMillis * NanoTimes.MILLI, DEFAULT_DEMOTE_NANOS, false);
  }

  public long joinRevision() {
    return joinRevision;
  }

  /** Returns whether acknowledgements still cover the membership. */
  boolean isCurrent() {
    return state == State.CURRENT;
  }

  boolean isLost() {
    return state == State.LOST;
  }

  /** Records that the cluster has forgotten the membership, and expects no more reports. */
  void markLost() {
    state = State.LOST;
    latestAssignment = null;
  }

  // ------------------------------------------------------------------ assignments

  void applyAssignment(Assignment assignment) {
    reportDue |= latestAssignment == null; // A join says less about the member than a report.
    latestAssignment = assignment;
    InboundMessage.Timing timing = assignment.timing();
    deadline.configure(timing);
    promoteNanos = timing.promoteMillis() * NanoTimes.MILLI;
    terms =
        new LeaseTerms(
            timing.ttlMillis() * NanoTimes.MILLI,
            timing.demoteMillis() * NanoTimes.MILLI,
            assignment.onCoordinatorLoss() == CoordinatorLossPolicy.HOLD_IF_FENCED);
    if (assignment.ended() != null && isCurrent()) {
      state = State.ENDED;
    }
  }

  /** Returns the latest assignment, or null if there is none or the membership is lost. */
  @Nullable Assignment assignment() {
    return latestAssignment;
  }

  LeaseTerms terms() {
    return terms;
  }

  long promoteNanos() {
    return promoteNanos;
  }

  long demoteNanos() {
    return terms.demoteNanos();
  }

  /** Returns whether the coordinators wait for the claim of another member. */
  boolean awaitsClaim() {
    return isCurrent() && latestAssignment != null && latestAssignment.peers().awaitsClaim();
  }

  // ------------------------------------------------------------------ the deadline

  /** Returns the time until which renewals and extensions confirm the membership. */
  public long deadline() {
    return deadline.at();
  }

  /**
   * Applies an acknowledgement.
   *
   * @param holds whether a lease or lock depends on the membership
   */
  void renew(long sentAt, long grantedTtlMillis, @Nullable Ticket ticket, boolean holds) {
    if (isCurrent()) {
      deadline.renew(sentAt, grantedTtlMillis, ticket, holds);
    }
  }

  void extend(long sentAt, Extendable confirmed) {
    if (isCurrent() && confirmed.joinRevision() == joinRevision) {
      deadline.extend(sentAt, confirmed);
    }
  }

  void dropSpentTicket(long now) {
    if (now >= deadline.at()) {
      deadline.dropSpentTicket(now);
    }
  }

  /** Handles a suspension of unknown length, after which nothing is confirmed. */
  void onUnmeasuredSuspension(long now) {
    deadline.onSuspension(now);
  }

  @Nullable Extendable extendable() {
    return isCurrent() ? deadline.extendable() : null;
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
    long reserve = extendable() == null ? 0 : durations.overdueAfter(deadline.ttlMillis(), 0) * 2;
    return isCurrent() && now + reserve < deadline.at();
  }

  /** The membership's part of {@link GroupMemberState#isSteady}. */
  boolean isSteady(Coverage coverage, long now) {
    return isCurrent()
        && coverage.joinRevision() == joinRevision
        && coverage.ttlMillis() == deadline.ttlMillis()
        && now < deadline.at()
        && !reportDue
        && latestAssignment != null
        && latestAssignment.replication() == null
        && !latestAssignment.peers().afterPromises();
  }

  SessionTiming timing(boolean holds) {
    return deadline.timing(holds);
  }

  long ttlMillis() {
    return deadline.ttlMillis();
  }

  /**
   * Returns the safety margin, which is also how long a lease waits for confirmation after a
   * suspension of unknown length.
   */
  long margin() {
    return durations.margin(deadline.ttlMillis());
  }

  /**
   * Returns why the configured margin cannot work with the group's TTL, or an empty string if it
   * can.
   */
  String marginProblem() {
    return durations.marginProblem(deadline.ttlMillis(), timing(true).keepAlive());
  }

  // ------------------------------------------------------------------ reports

  void reportAgain() {
    reportDue = true;
  }

  /** Holds the next report back for {@link #REPORT_DELAY}, unless it is already held back. */
  void delayReport(long now) {
    if (reportFrom <= now) {
      reportFrom = now + REPORT_DELAY;
    }
  }

  void cancelReportDelay() {
    reportFrom = NanoTimes.DISTANT_PAST;
  }

  /**
   * Repeats the stopped epoch with every keepalive, for as long as some member may still be working
   * on its peers' promises.
   */
  void repeatStoppedEpoch() {
    reportDue |= latestAssignment != null && latestAssignment.peers().afterPromises();
  }

  /** Returns when the pending report may be sent, or {@link NanoTimes#NEVER} if none is pending. */
  long nextReport() {
    return reportDue && !isLost() ? reportFrom : NanoTimes.NEVER;
  }

  /** Returns the report about the given leases in one or more parts, and marks it as sent. */
  List<OutboundMessage.Report> takeReport(
      List<LeaseLifecycle> leases, MemberFacts member, long now) {
    reportDue = false;
    if (isCurrent()) {
      member.state().readinessDelivery().onSent(now);
    }
    List<OutboundMessage.Report> reports = new ArrayList<>();
    List<ReportSplitter.Part> parts = ReportSplitter.split(leases);
    for (ReportSplitter.Part part : parts) {
      reports.add(
          new OutboundMessage.Report(
              group,
              joinRevision,
              member.state().health(),
              part.started,
              part.lapsed,
              part.stopped,
              member.peersRevision(),
              member.stoppedEpoch(),
              member.expectsRestart(),
              new OutboundMessage.Releases(part.releasing, part.demoting, part.forced),
              member.replica(),
              part.unconfirmed,
              awaitsClaim() ? member.promisesEndedBelow() : 0,
              part == parts.getLast() ? member.times() : null));
    }
    return reports;
  }
}
