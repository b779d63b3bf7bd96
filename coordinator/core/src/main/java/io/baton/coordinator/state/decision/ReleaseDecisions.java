package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.ReleaseEvent;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AbortReason;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a {@link GracefulRelease} proceeds when the holder reports on it, and when its
 * deadline passes. Reads the state but does not change it.
 *
 * <p>If the holder fails during a release, the handover keeps its target, and does not become a
 * failover. After an abort, the lease stays until an operator moves it: the reason for the move
 * still exists, and would start another release in the same round.
 */
final class ReleaseDecisions {
  private final ClusterState state;

  ReleaseDecisions(ClusterState state) {
    this.state = state;
  }

  /**
   * Decides a holder's report that it is releasing its lease. A pending request takes precedence
   * over the holder's own reason, because the request names the successor.
   */
  Decision releasing(Lease lease, AgentCommand.Releasing command) {
    if (!GracefulRelease.isVoluntary(command.cause())
        && command.cause() != ChangeCause.HANDOVER_ABORTED) {
      return Decision.reject(
          Outcome.Code.INVALID,
          "cause",
          command.cause() + " is not a reason for a holder to release a lease");
    }
    return lease.acceptsRelease(command.cause())
        ? Decision.accept(
            new ReleaseEvent.ReleaseBegun(lease, command.cause(), "", command.detail()))
        : Decision.noChange();
  }

  /**
   * Ends a lease whose holder has stopped. A release is first turned into a revocation, because
   * clients of earlier versions follow a move by that event. After an abort, the former holder gets
   * a new epoch.
   */
  List<Event> stopped(Lease lease, @Nullable StopRecord report) {
    List<Event> events = new ArrayList<>();
    GracefulRelease release = lease.pendingRelease();
    boolean unannounced = lease.withdrawn() && !lease.isLeaving();
    if (release != null && release.cause() == ChangeCause.RESIGNED && hasCrashed(lease)) {
      events.add(LeaseTerminations.revoke(lease, ChangeCause.SERVICE_FAILED, "", release.detail()));
    } else if (release != null) {
      events.add(LeaseTerminations.revokeReleasing(lease, release, ChangeCause.STOPPED));
    } else if (unannounced) {
      events.add(
          new LeaseEvent.LeaseRevoked(
              lease.group(),
              lease.slot(),
              lease.member(),
              lease.epoch(),
              ChangeCause.HANDOVER_ABORTED,
              "",
              "",
              ChangeCause.STOPPED));
    }
    events.add(
        LeaseTerminations.ended(
            lease, ChangeCause.STOPPED, 0, StopClassifier.reported(lease, report)));
    if (unannounced || lease.leavingCause() == ChangeCause.HANDOVER_ABORTED) {
      regain(lease).ifPresent(events::add);
    }
    return events;
  }

  /** A member whose task has failed resigns, so that its other work can finish first. */
  private boolean hasCrashed(Lease lease) {
    Member holder = state.requireGroup(lease.group()).holder(lease);
    return holder != null && holder.reported() != null && holder.isBetweenTries();
  }

  /**
   * Grants the slot back to its former holder after an abort. The former holder need not be a
   * candidate: it may be drained, or fail its checks because it has just stopped. It is passed over
   * only if it reports that it is not ready to start, or that its work hangs.
   */
  private Optional<Event> regain(Lease lease) {
    if (state.requireGroup(lease.group()).replication() != null) {
      // SuccessionRules returns the lease once the holder has reported a fresh position.
      return Optional.empty();
    }
    Group group = state.requireGroup(lease.group());
    Member holder = group.holder(lease);
    if (holder == null
        || new TakeoverRules(state, group).hangs(holder)
        || holder.readiness() == MemberReadiness.SYNCING
        || StateRestorer.blockingRule(state, lease.group()) != null) {
      return Optional.empty();
    }
    long position = state.requireSession(lease.session()).progress(lease.group()).position();
    List<Candidate> chosen =
        List.of(new Candidate(holder.id(), FailoverRule.FORMER_HOLDER, position));
    return Optional.of(
        new LeaseEvent.LeaseGranted(
            lease.group(),
            lease.slot(),
            holder.id(),
            holder.id(),
            ChangeCause.HANDOVER_ABORTED,
            chosen,
            0,
            lease));
  }

  /** Returns the events that end the wait for holders whose work hangs, and so cannot finish. */
  static List<Event> revokeHung(GroupRules rules) {
    List<Event> events = new ArrayList<>();
    for (Lease lease : rules.releasingLeases()) {
      Member holder = rules.group().holder(lease);
      GracefulRelease release = lease.pendingRelease();
      if (holder != null && release != null && rules.members().takeover().hangs(holder)) {
        events.add(
            LeaseTerminations.revokeContinuingRelease(
                lease, release, ChangeCause.UNHEALTHY, holder.readinessDetail()));
      }
    }
    return events;
  }

  Decision overdue(LeaderCommand.ReleaseOverdue command) {
    PendingDelay delay =
        state.pendingDelay(
            PendingDelay.keyOf(command.group(), PendingDelay.Kind.RELEASE, command.slot()));
    Group group = state.group(command.group());
    Lease lease = group == null ? null : group.lease(command.slot());
    GracefulRelease release = lease == null ? null : lease.pendingRelease();
    if (delay == null
        || group == null
        || lease == null
        || release == null
        || delay.revision() != command.waitRevision()
        || group.info().specRevision() != command.specRevision()) {
      return Decision.obsolete("the release is over, or the spec has changed");
    }
    return Decision.accept(afterDeadline(group, lease, release, command.awaitsStop()));
  }

  /**
   * A revoked lease moves after one TTL even if its work still runs, so a deadline revokes only the
   * lease of an agent that would not interrupt its work otherwise.
   */
  private static Event afterDeadline(
      Group group, Lease lease, GracefulRelease release, boolean awaitsStop) {
    if (release.isRequest() && OnDemoteDeadline.of(group.info().spec()) == OnDemoteDeadline.ABORT) {
      return new ReleaseEvent.ReleaseAborted(lease, AbortReason.DEADLINE);
    }
    if (!awaitsStop) {
      return LeaseTerminations.revokeReleasing(lease, release, ChangeCause.DEADLINE_PASSED);
    }
    return release.isOverdue() && release.isAutomatic()
        ? new ReleaseEvent.ReleaseAborted(lease, AbortReason.NOT_STOPPED)
        : new ReleaseEvent.DeadlineMissed(lease, release);
  }
}
