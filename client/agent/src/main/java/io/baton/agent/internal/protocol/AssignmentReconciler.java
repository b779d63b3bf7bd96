package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a group's {@link LeaseTable} agree with a membership's latest assignment: it accepts
 * grants, follows revocations and release requests, and drops what the assignment omits.
 * Level-triggered.
 */
record AssignmentReconciler(LeaseTable leases) {
  private static final String CANNOT_START = "the lease can no longer be started";

  /**
   * Applies the membership's latest assignment.
   *
   * @param startFrom the time before which no lease may start
   */
  void reconcile(GroupMembership membership, long now, long startFrom, boolean closing) {
    Assignment assignment = membership.assignment();
    if (assignment == null) {
      return;
    }
    for (AssignedLease assigned : assignment.leases()) {
      LeaseLifecycle lease = leases.find(assigned.epoch());
      if (lease == null) {
        Validity validity = new Validity(membership);
        lease = leases.add(assigned.slot(), assigned.epoch(), validity, Math.max(now, startFrom));
        cancelIfUnwanted(lease, assigned, now, closing);
      } else {
        update(lease, membership, assigned, now);
      }
      lease.attempt(assigned.attempt());
      lease.stop().order(assigned.overdue());
    }
    if (leases.all().size() > assignment.leases().size()) {
      dropUnlisted(membership, assignment, now);
    }
  }

  private void cancelIfUnwanted(
      LeaseLifecycle lease, AssignedLease assigned, long now, boolean closing) {
    if (assigned.revoked() != null) {
      leases.end(lease, assigned.revoked(), "", now);
    } else if (closing) {
      leases.end(lease, Cause.CLOSING, "", now);
    } else if (!lease.membership().isCurrent() || leases.isUsed(lease.slot(), lease.epoch())) {
      leases.end(lease, Cause.LOST, CANNOT_START, now);
    } else if (assigned.release() != null) {
      leases.end(lease, assigned.release(), "", now);
    }
  }

  /**
   * A lease of an earlier membership goes on only through an accepted claim, which has been settled
   * by now. Any other such lease must stop, and the membership that lists it reports that.
   */
  private void update(
      LeaseLifecycle lease, GroupMembership membership, AssignedLease assigned, long now) {
    if (lease.membership() != membership) {
      leases.end(lease, Cause.LOST, "", now);
      leases.relist(lease, membership);
    }
    lease.terms(membership.terms());
    if (assigned.revoked() != null) {
      revoke(lease, assigned.revoked(), assigned.release() != null, now);
    } else if (lease.phase() == Phase.WAITING && !membership.isCurrent()) {
      leases.end(lease, Cause.LOST, CANNOT_START, now);
    } else {
      applyReleaseRequest(lease, assigned.release(), now);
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
    leases.end(lease, cause, "", now);
  }

  /** Begins or withdraws a requested release. A lease that is stopping is never revived. */
  private void applyReleaseRequest(LeaseLifecycle lease, @Nullable Cause request, long now) {
    LeaseRelease release = lease.release();
    if (release == null && request != null) {
      leases.release(lease, LeaseRelease.requested(request, now), now);
    }
    if (release == null || release.byHolder()) {
      return;
    }
    if (!lease.isStartingOrActive()) {
      if (lease.withdrawn(request == null)) {
        lease.membership().reportAgain();
      }
    } else if (request == null) {
      leases.withdrawRelease(lease);
    }
  }

  private void dropUnlisted(GroupMembership membership, Assignment assignment, long now) {
    Set<Long> listed = new HashSet<>();
    assignment.leases().forEach(assigned -> listed.add(assigned.epoch()));
    for (LeaseLifecycle lease : leases.of(membership)) {
      if (!listed.contains(lease.epoch())) {
        leases.drop(lease, now);
      }
    }
  }
}
