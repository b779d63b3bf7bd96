package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends the memberships of one member, as the coordinators' messages say, and passes
 * their assignments on. It starts and stops no work: {@link GroupMemberState#evaluate} follows each
 * input.
 */
final class MembershipChanges {
  private final MemberParts parts;
  private @Nullable Assignment earlyAssignment;
  private @Nullable Standing standing;
  private List<CheckDefinition> checks = List.of();
  private long demoteNanos = GroupMembership.DEFAULT_DEMOTE_NANOS;

  /** Whether the service has left the group, so that only the membership remains to be ended. */
  private boolean detached;

  private boolean leaveDue;

  /** Whether a membership has ended, of which the service is not told while it has a claim. */
  private boolean endUnannounced;

  MembershipChanges(MemberParts parts) {
    this.parts = parts;
  }

  long demoteNanos() {
    return demoteNanos;
  }

  /** Returns the member's standing in the latest assignment, or null before the first. */
  @Nullable Standing standing() {
    return standing;
  }

  void completeSet(List<Assignment> assignments, long now) {
    for (GroupMembership membership : parts.memberships().all()) {
      if (find(assignments, membership.joinRevision()) == null) {
        lose(membership, now);
      }
    }
    retireEndedMembership(now);
    for (Assignment assignment : assignments) {
      parts.promises().onAssignment(assignment.peers());
      GroupMembership membership = parts.memberships().find(assignment.joinRevision());
      if (membership != null) {
        applyAssignment(membership, assignment, now);
      } else if (assignment.ended() == null) {
        applyAssignment(
            beginMembership(assignment.joinRevision(), assignment.timing().ttlMillis(), now),
            assignment,
            now);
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
  void assignment(Assignment assignment, long now) {
    parts.promises().onAssignment(assignment.peers());
    GroupMembership membership = parts.memberships().find(assignment.joinRevision());
    if (membership != null) {
      applyAssignment(membership, assignment, now);
    } else if (assignment.ended() != null && !assignment.leases().isEmpty()) {
      trackEndedMembership(assignment);
    } else {
      earlyAssignment = assignment;
    }
  }

  private void applyAssignment(GroupMembership membership, Assignment assignment, long now) {
    leaveDue = true;
    parts.reliance().forgoRestart(now);
    if (assignment.ended() != null && assignment.leases().isEmpty()) {
      lose(membership, now);
      return;
    }
    membership.applyAssignment(assignment);
    if (detached || membership != parts.memberships().current() || assignment.ended() != null) {
      return;
    }
    demoteNanos = membership.demoteNanos();
    standing = assignment.standing();
    parts.starts().onAssigned(assignment);
    parts.health().setMaxSilence(assignment.timing().maxSilenceMillis());
    if (parts.reportedState().health().obstacle().isPresent()
        && standing.obstacle() == Obstacle.NONE) {
      membership.reportAgain(); // The coordinators have yet to record the obstacle.
    }
    parts.singleActive().onAssignment(assignment.joinRevision(), assignment.maxActive());
    if (!checks.equals(assignment.checks())) {
      if (!checks.containsAll(assignment.checks())) {
        parts.health().onChecksAdded();
      }
      checks = assignment.checks();
      parts.context().effects().checksChanged(parts.config().group(), assignment.checks());
    }
    if (parts.replica().onAssignment(assignment)) {
      membership.reportAgain();
    }
    parts
        .context()
        .effects()
        .maxSilenceAssigned(parts.config().group(), assignment.timing().maxSilenceMillis());
    parts.context().effects().replicationAssigned(parts.config().group(), assignment.replication());
    if (!assignment.requestedJobs().isEmpty()) {
      parts.context().effects().jobsRequested(parts.config().group(), assignment.requestedJobs());
    }
  }

  /**
   * Tracks a membership that ended before the agent learned of it, because the cluster still waits
   * for its leases to be reported as stopped.
   */
  private void trackEndedMembership(Assignment assignment) {
    GroupMembership membership =
        newMembership(assignment.joinRevision(), assignment.timing().ttlMillis());
    membership.applyAssignment(assignment);
    parts.memberships().addEnded(membership);
  }

  void onRenewed(Coverage coverage, @Nullable Ticket ticket, long sentAt) {
    GroupMembership current = parts.memberships().current();
    if (current != null && current.joinRevision() == coverage.joinRevision()) {
      current.renew(sentAt, coverage.ttlMillis(), ticket, parts.holdsAnything(current));
      parts.reportedState().drained(coverage.drained());
      parts.reportedState().readinessDelivery().onRenewed(sentAt);
    }
  }

  void joinAnswer(InboundMessage.JoinAnswer answer, AgentInstant now) {
    JoinAttempts.PendingJoin sent = parts.joinAttempts().completePending(answer.joinId());
    if (sent == null) {
      return;
    }
    Coverage joined = answer.joined();
    if (joined != null) {
      joined(joined, answer.ticket(), sent, now);
    } else if (answer.refused() != null) {
      parts.joinAttempts().refused(answer.refused(), now.nanos());
      if (answer.refused().reason() == JoinRefused.Reason.CLAIM_REFUSED) {
        parts.reliance().abandonClaim(now.nanos());
      }
    }
  }

  private void joined(
      Coverage joined, @Nullable Ticket ticket, JoinAttempts.PendingJoin sent, AgentInstant now) {
    GroupMembership membership = parts.memberships().find(joined.joinRevision());
    if (membership == null) {
      membership = beginMembership(joined.joinRevision(), joined.ttlMillis(), now.nanos());
    }
    parts.reportedState().drained(joined.drained());
    if (sent.suspensions() == now.suspensions()) {
      membership.renew(sent.at(), joined.ttlMillis(), ticket, parts.holdsAnything(membership));
    }
    if (earlyAssignment != null && earlyAssignment.joinRevision() == membership.joinRevision()) {
      applyAssignment(membership, earlyAssignment, now.nanos());
      earlyAssignment = null;
    }
    HealthReport health = parts.reportedState().health();
    if (sent.readiness() != health.readiness() || !health.reason().isEmpty() || !checks.isEmpty()) {
      membership.reportAgain();
    }
  }

  private GroupMembership beginMembership(long joinRevision, long ttlMillis, long now) {
    GroupMembership before = parts.memberships().current();
    if (before != null) {
      lose(before, now);
      parts.reliance().abandonClaim(now); // The new join has claimed nothing.
    }
    GroupMembership admitted = newMembership(joinRevision, ttlMillis);
    parts.memberships().begin(admitted);
    parts.reportedState().onJoined();
    parts.joinAttempts().onSucceeded();
    return admitted;
  }

  private GroupMembership newMembership(long joinRevision, long ttlMillis) {
    return new GroupMembership(
        parts.config().group(), joinRevision, ttlMillis, parts.context().durations());
  }

  /**
   * Ends a membership that the cluster has forgotten (protocol rule 13), and with it every lease
   * that cannot be claimed.
   */
  private void lose(GroupMembership membership, long now) {
    for (LeaseLifecycle lease : parts.leases().of(membership)) {
      if (parts.reliance().isClaimable(lease)) {
        parts.context().effects().log(lease + ": the membership has ended; claiming the lease");
      } else {
        parts.leases().drop(lease, now);
      }
    }
    membership.markLost();
    parts.reliance().forgoRestart(now);
  }

  void sessionGone(long now) {
    parts.memberships().all().forEach(membership -> lose(membership, now));
    parts.claims().sessionGone();
    earlyAssignment = null;
    parts.joinAttempts().scheduleRejoin(now);
  }

  /** Like {@link #sessionGone}, but no lease goes on in order to be claimed. */
  void onClusterReplaced(long now) {
    parts.leases().endAll(Cause.LOST, now);
    parts.reliance().forgoRestart(now);
    sessionGone(now);
  }

  /**
   * Ends a claim that the coordinators have decided. The service is not told of a successful one.
   */
  void settleClaim(long now) {
    endUnannounced &= !parts.reliance().settleClaim(parts.memberships().current(), now);
  }

  /** Sets an ended membership aside, and schedules a new join. */
  void retireEndedMembership(long now) {
    if (parts.memberships().retire(parts.leases())) {
      parts.joinAttempts().scheduleRejoin(now);
      endUnannounced = true;
    }
    if (endUnannounced && !parts.reliance().isClaimant()) {
      endUnannounced = false;
      if (!detached) {
        onMembershipEnded();
      }
    }
  }

  private void onMembershipEnded() {
    if (parts.config().resyncs()) {
      parts.health().conditions().set(ConditionTable.RESYNC, List.of(ConditionTable.RESYNCING));
    }
    parts.context().effects().membershipEnded(parts.config().group());
  }

  /** Stops notifying the service, and ends the membership. The member must have been closed. */
  void detach() {
    detached = true;
    leaveDue = true;
  }

  boolean isDetached() {
    return detached;
  }

  void repeatLeave() {
    leaveDue = true;
  }

  /** Ends the membership of a detached member, once it has no leases and claims. */
  void leaveIfDue(Consumer<OutboundMessage> out) {
    GroupMembership current = parts.memberships().current();
    if (detached
        && leaveDue
        && current != null
        && !parts.leases().hasAnyOf(current)
        && parts.claims().isEmpty()) {
      leaveDue = false;
      leave(out);
    }
  }

  void leave(Consumer<OutboundMessage> out) {
    GroupMembership current = parts.memberships().current();
    if (current != null) {
      out.accept(new OutboundMessage.Leave(parts.config().group(), current.joinRevision()));
    }
  }
}
