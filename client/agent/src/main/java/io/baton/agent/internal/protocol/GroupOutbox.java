package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.replica.ReplicaReporting;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.stream.StreamState;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** Decides when one member's join, reports and lock requests are sent, and assembles them. */
final class GroupOutbox {
  private final MemberParts parts;
  private final MembershipChanges changes;
  private final JoinAttempts joinAttempts;
  private final GroupMemberships memberships;
  private final LeaseTable leases;
  private final PeerReliance reliance;
  private final GivenPromises promises;
  private final ReportedState reportedState;
  private final ReplicaReporting replica;
  private final LockClaims claims;

  /** The later parts of a split report, for which the stream has had no room yet. */
  private final Queue<OutboundMessage.Report> unsentParts = new ArrayDeque<>(0);

  /** Whether the member is closing, and expects to be restarted. */
  private boolean returning;

  GroupOutbox(MemberParts parts, MembershipChanges changes) {
    this.parts = parts;
    this.changes = changes;
    this.joinAttempts = parts.joinAttempts();
    this.memberships = parts.memberships();
    this.leases = parts.leases();
    this.reliance = parts.reliance();
    this.promises = parts.promises();
    this.reportedState = parts.reportedState();
    this.replica = parts.replica();
    this.claims = parts.claims();
  }

  void onClosing() {
    returning = parts.context().expectsRestart();
  }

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
    changes.repeatLeave();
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
        List<OutboundMessage.Report> report = takeReport(membership, now.nanos());
        out.accept(report.getFirst());
        unsentParts.addAll(report.subList(1, report.size()));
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
    changes.leaveIfDue(out);
  }

  private List<OutboundMessage.Report> takeReport(GroupMembership membership, long now) {
    GroupMembership.MemberFacts facts =
        new GroupMembership.MemberFacts(
            reportedState,
            reliance.acknowledgedRevision(membership),
            stoppedEpoch(),
            returning,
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
  boolean mayJoin(long now) {
    return memberships.current() == null
        && !claims.isClosing()
        && !joinAttempts.isSuspended()
        && (!reliance.mayStillRely() || reliance.claim(now, 0, null) != null);
  }

  private long stoppedEpoch() {
    return parts.isQuiescent() ? leases.highestUsedEpoch() : 0;
  }
}
