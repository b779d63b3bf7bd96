package io.baton.agent.internal.protocol;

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

  /** The later parts of a split report, for which the stream has had no room yet. */
  private final Queue<OutboundMessage.Report> unsentParts = new ArrayDeque<>(0);

  /** Whether the member is closing, and expects to be restarted. */
  private boolean returning;

  GroupOutbox(MemberParts parts, MembershipChanges changes) {
    this.parts = parts;
    this.changes = changes;
  }

  void onClosing() {
    returning = parts.context().expectsRestart();
  }

  /** Prepares for a new stream, on which a pending join and all reports are sent again. */
  void onNewStream(long now) {
    unsentParts.clear();
    parts.joinAttempts().abandonPending(now);
    parts.reportedState().onNewStream();
    parts.memberships().all().forEach(GroupMembership::reportAgain);
  }

  /**
   * Returns the progress for the next keepalive, unless it was already sent on this stream under
   * this membership.
   */
  Optional<MemberProgress> takeProgress() {
    return parts.memberships().current() == null
        ? Optional.empty()
        : parts.reportedState().takeProgress(parts.replica().current());
  }

  void repeatEndReports() {
    changes.repeatLeave();
    parts.leases().repeatEndReports();
    parts.memberships().all().forEach(GroupMembership::repeatStoppedEpoch);
    if (parts.replica().isAwaited()) {
      parts.memberships().all().forEach(GroupMembership::reportAgain);
    }
  }

  /**
   * Sends what is due. The first part of a report never waits, because a later keepalive must prove
   * the delivery of the readiness (protocol rule 28).
   */
  void sendPending(AgentInstant now, RequestIds joinIds, StreamState stream, long seenRevision) {
    Consumer<OutboundMessage> out = message -> stream.send(message, now.nanos());
    parts.reliance().forgoRestart(now.nanos());
    sendParts(stream, now.nanos());
    if (hasUnsentParts()) {
      return;
    }
    for (GroupMembership membership : parts.memberships().all()) {
      if (now.nanos() >= membership.nextReport()) {
        List<OutboundMessage.Report> report = takeReport(membership, now.nanos());
        out.accept(report.getFirst());
        unsentParts.addAll(report.subList(1, report.size()));
        sendParts(stream, now.nanos());
      }
    }
    parts.claims().sendPending(parts.memberships().current(), now.nanos(), out);
    if (mayJoin(now.nanos())) {
      OutboundMessage.Join join =
          parts
              .joinAttempts()
              .takeDueJoin(
                  now,
                  joinIds,
                  parts.reportedState().readinessForJoin(),
                  stoppedEpoch(),
                  parts.reliance().claim(now.nanos(), seenRevision, parts.replica().current()),
                  parts.promises().isPromising(now.nanos()));
      if (join != null) {
        out.accept(join);
      }
    }
    changes.leaveIfDue(out);
  }

  private List<OutboundMessage.Report> takeReport(GroupMembership membership, long now) {
    GroupMembership.MemberFacts facts =
        new GroupMembership.MemberFacts(
            parts.reportedState(),
            parts.reliance().acknowledgedRevision(membership),
            stoppedEpoch(),
            returning,
            parts.promises().endedBelow(now),
            parts.replica().current(),
            parts.timeline().times(now));
    return membership.takeReport(parts.leases().of(membership), facts, now);
  }

  private void sendParts(StreamState stream, long now) {
    while (hasUnsentParts() && stream.hasRoom()) {
      stream.send(unsentParts.remove().sentAt(now), now);
    }
  }

  boolean hasUnsentParts() {
    return !unsentParts.isEmpty();
  }

  boolean hasUnsentReport() {
    GroupMembership current = parts.memberships().current();
    return hasUnsentParts() || (current != null && current.nextReport() != NanoTimes.NEVER);
  }

  /**
   * Returns whether a join may be sent. A join without a claim implies that all work that relied on
   * peers' promises has stopped, so it must wait for that.
   */
  boolean mayJoin(long now) {
    return parts.memberships().current() == null
        && !parts.claims().isClosing()
        && !parts.joinAttempts().isSuspended()
        && (!parts.reliance().mayStillRely() || parts.reliance().claim(now, 0, null) != null);
  }

  private long stoppedEpoch() {
    return parts.isQuiescent() ? parts.leases().highestUsedEpoch() : 0;
  }
}
