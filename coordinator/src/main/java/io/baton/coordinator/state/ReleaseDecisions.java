package io.baton.coordinator.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a graceful {@link Release} proceeds: what the holder reports about it, and what
 * happens at its deadline. Reads the state, changes nothing.
 */
final class ReleaseDecisions {
  private final ClusterState state;

  ReleaseDecisions(ClusterState state) {
    this.state = state;
  }

  /** A pending request takes precedence over the holder's own reasons: it names the successor. */
  Decision releasing(Lease lease, AgentCommand.Releasing command) {
    if (!Release.isVoluntary(command.cause()) && command.cause() != Cause.HANDOVER_ABORTED) {
      return Decision.refuse(
          Outcome.Code.INVALID,
          "cause",
          command.cause() + " is not a reason for a holder to release a lease");
    }
    return lease.acceptsRelease(command.cause())
        ? Decision.accept(
            new ReleaseEvent.ReleaseBegun(lease, command.cause(), "", command.detail()))
        : Decision.nothing();
  }

  /**
   * Ends a lease whose holder has stopped. A release is first turned into a revocation, by which
   * released clients follow a move. After an abort, the former holder gets a new epoch.
   */
  List<Event> stopped(Lease lease, @Nullable Stop report) {
    List<Event> events = new ArrayList<>();
    Release release = lease.pendingRelease();
    boolean unannounced = lease.withdrawn() && !lease.leaving();
    if (release != null) {
      events.add(LeaseEndings.revokeReleasing(lease, release, Cause.STOPPED));
    } else if (unannounced) {
      events.add(
          new LeaseEvent.LeaseRevoked(
              lease.group(),
              lease.slot(),
              lease.member(),
              lease.epoch(),
              Cause.HANDOVER_ABORTED,
              "",
              "",
              Cause.STOPPED));
    }
    events.add(LeaseEndings.ended(lease, Cause.STOPPED, 0, Stops.reported(lease, report)));
    if (unannounced || lease.leavingCause() == Cause.HANDOVER_ABORTED) {
      regain(lease).ifPresent(events::add);
    }
    return events;
  }

  /**
   * The former holder need not be a candidate: it may be drained, or fail its checks because it has
   * just stopped. Only a member that reports itself as not ready to start is left out.
   */
  private Optional<Event> regain(Lease lease) {
    Member holder = state.groupThatExists(lease.group()).holder(lease);
    if (holder == null
        || holder.readiness() == Readiness.SYNCING
        || Restoration.holdingBack(state, lease.group()) != null) {
      return Optional.empty();
    }
    long position = state.sessionThatExists(lease.session()).progress(lease.group()).position();
    List<Candidate> chosen = List.of(new Candidate(holder.id(), Rule.FORMER_HOLDER, position));
    return Optional.of(
        new LeaseEvent.LeaseGranted(
            lease.group(),
            lease.slot(),
            holder.id(),
            holder.id(),
            Cause.HANDOVER_ABORTED,
            chosen,
            0,
            lease));
  }

  Decision overdue(DutyCommand.ReleaseOverdue command) {
    Wait wait = state.waitOf(Wait.keyOf(command.group(), Wait.Kind.RELEASE, command.slot()));
    Group group = state.group(command.group());
    Lease lease = group == null ? null : group.lease(command.slot());
    Release release = lease == null ? null : lease.pendingRelease();
    if (wait == null
        || group == null
        || lease == null
        || release == null
        || wait.revision() != command.waitRevision()
        || group.info().specRevision() != command.specRevision()) {
      return Decision.overtaken("the release is over, or the spec has changed");
    }
    return Decision.accept(
        release.isRequest() && OnDemoteDeadline.of(group.info().spec()) == OnDemoteDeadline.ABORT
            ? new ReleaseEvent.ReleaseAborted(lease, AbortReason.DEADLINE)
            : LeaseEndings.revokeReleasing(lease, release, Cause.DEADLINE_PASSED));
  }
}
