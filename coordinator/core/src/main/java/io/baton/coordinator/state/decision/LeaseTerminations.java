package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.ReleaseEvent;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.StopRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the events that move, revoke or end leases, and the events that end a session with all of
 * its leases and memberships.
 */
public final class LeaseTerminations {
  private LeaseTerminations() {}

  public static LeaseEvent.LeaseRevoked revoke(
      Lease lease, ChangeCause cause, String target, String detail) {
    return revoke(lease, cause, target, detail, null);
  }

  private static LeaseEvent.LeaseRevoked revoke(
      Lease lease, ChangeCause cause, String target, String detail, @Nullable ChangeCause trigger) {
    return new LeaseEvent.LeaseRevoked(
        lease.group(), lease.slot(), lease.member(), lease.epoch(), cause, target, detail, trigger);
  }

  /** Begins a planned move: with a release request if the holder can obey one, else by revoking. */
  public static Event move(Group group, Lease lease, ChangeCause cause, String target) {
    Member holder = group.holder(lease);
    return holder != null && holder.handlesReleaseRequests() && lease.started()
        ? new ReleaseEvent.ReleaseBegun(lease, cause, target, "")
        : revoke(lease, cause, target, "");
  }

  /**
   * Begins a switchover. A forced one requests the release and revokes the lease in one step,
   * because an agent interrupts its work only for the revocation of a requested release.
   */
  public static List<Event> switchover(Group group, Lease lease, Member target, boolean force) {
    if (force && lease.release() != null) {
      return List.of(revoke(lease, ChangeCause.SWITCHOVER, target.id(), ""));
    }
    Event move = move(group, lease, ChangeCause.SWITCHOVER, target.id());
    return force && move instanceof ReleaseEvent.ReleaseBegun
        ? List.of(
            move, revoke(lease, ChangeCause.SWITCHOVER, target.id(), "", ChangeCause.REQUESTED))
        : List.of(move);
  }

  /** Stops waiting for a graceful release. The move keeps its cause and its target. */
  static LeaseEvent.LeaseRevoked revokeReleasing(
      Lease lease, GracefulRelease release, ChangeCause trigger) {
    return revokeContinuingRelease(lease, release, trigger, release.detail());
  }

  static LeaseEvent.LeaseRevoked revokeContinuingRelease(
      Lease lease, GracefulRelease release, ChangeCause trigger, String detail) {
    return revoke(lease, release.cause(), release.target(), detail, trigger);
  }

  /** Revokes a lease that its holder has lost. A planned move that was under way continues. */
  public static LeaseEvent.LeaseRevoked revokeLost(Lease lease, ChangeCause cause, String detail) {
    GracefulRelease move = pendingMove(lease);
    return move == null
        ? revoke(lease, cause, "", detail)
        : revokeContinuingRelease(lease, move, cause, detail);
  }

  /**
   * Ends a lease whose holder has not reported a stop. A lease that is being released is revoked
   * first, because clients of earlier versions follow a planned move by its revocation event.
   */
  static List<Event> endWithoutReport(
      ClusterState state, Lease lease, ChangeCause cause, long silentMillis) {
    GracefulRelease move = pendingMove(lease);
    Event ended =
        ended(lease, cause, silentMillis, StopClassifier.unreported(state.cluster(), lease, cause));
    return move == null ? List.of(ended) : List.of(revokeReleasing(lease, move, cause), ended);
  }

  static LeaseEvent.LeaseEnded ended(
      Lease lease, ChangeCause cause, long silentMillis, @Nullable StopRecord stop) {
    return new LeaseEvent.LeaseEnded(
        lease.group(), lease.slot(), lease.member(), lease.epoch(), cause, silentMillis, stop);
  }

  /** After an abort no move is under way, so the loss of the holder is an ordinary failure. */
  private static @Nullable GracefulRelease pendingMove(Lease lease) {
    GracefulRelease release = lease.pendingRelease();
    return release == null || release.followsAbort() ? null : release;
  }

  /** Returns the events that immediately end a session and all of its leases and memberships. */
  static List<Event> endSession(ClusterState state, Session session, ChangeCause cause) {
    List<Event> events = new ArrayList<>();
    for (String name : session.groups()) {
      events.addAll(endLeases(state, session, state.requireGroup(name), cause, 0));
    }
    for (Map.Entry<String, String> membership : session.memberships().entrySet()) {
      events.add(new MemberEvent.MemberGone(membership.getKey(), membership.getValue(), cause));
    }
    events.add(new MemberEvent.SessionEnded(session.id(), cause));
    return events;
  }

  static List<Event> endLeases(
      ClusterState state, Session session, Group group, ChangeCause cause, long silentMillis) {
    List<Event> events = new ArrayList<>();
    for (Lease lease : leasesOf(session, group)) {
      events.addAll(endWithoutReport(state, lease, cause, silentMillis));
    }
    return events;
  }

  static List<Lease> leasesOf(Session session, Group group) {
    List<Lease> leases = new ArrayList<>();
    for (int slot : session.slotsIn(group.info().name())) {
      Lease lease = group.lease(slot);
      if (lease != null) {
        leases.add(lease);
      }
    }
    return leases;
  }
}
