package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Owns a member's leases in one group, by epoch, and makes every change of their phases and
 * deadlines. A lease stays here from its grant until it has stopped and no assignment lists it,
 * whatever happens to the memberships meanwhile. Each change schedules a report of the membership
 * that lists the lease.
 */
final class LeaseTable {
  private final String group;
  private final CoreContext context;
  private final TreeMap<Long, LeaseLifecycle> leases = new TreeMap<>();

  /**
   * The highest epoch that each slot has started or given up. No assignment can start such an epoch
   * again (protocol rule 13).
   */
  private final TreeMap<Integer, Long> usedEpochs = new TreeMap<>();

  LeaseTable(String group, CoreContext context) {
    this.group = group;
    this.context = context;
  }

  // ------------------------------------------------------------------ entries

  /**
   * Adds a WAITING lease, whose promote deadline counts from {@code startFrom}. It replaces an
   * earlier run of that epoch, which must have stopped.
   */
  LeaseLifecycle add(int slot, long epoch, Validity validity, long startFrom) {
    LeaseLifecycle lease = new LeaseLifecycle(group, slot, epoch, startFrom, validity);
    leases.put(epoch, lease);
    return lease;
  }

  /** Lets a later membership renew and report the lease. */
  void relist(LeaseLifecycle lease, GroupMembership membership) {
    lease.validity().listedBy(membership);
    membership.reportAgain();
  }

  /** Ends a lease that the cluster has no record of, and forgets it once it has stopped. */
  void drop(LeaseLifecycle lease, long now) {
    end(lease, Cause.LOST, "", now);
    if (lease.phase() == Phase.STOPPED) {
      leases.remove(lease.epoch(), lease);
    }
  }

  // ------------------------------------------------------------------ deadlines

  /**
   * Ends the leases whose deadline has passed, unless {@code hold-if-fenced} lets them continue
   * (protocol rule 15). This runs before anything else that the core does.
   */
  void expire(long now) {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.isRenewed() && now >= nextExpiry(lease, now)) {
        end(lease, Cause.DEADLINE, "", now);
      }
    }
  }

  /** Returns when a lease that is still renewed next needs {@link #expire}. */
  long nextExpiry(LeaseLifecycle lease, long now) {
    return now >= lease.expiryTime() && lease.membership().terms().holdIfFenced()
        ? NanoTimes.NEVER
        : lease.expiryTime();
  }

  /** Extends each lease to its {@link Validity}. Nothing else moves a lease's deadline forward. */
  void extend(long now) {
    for (LeaseLifecycle lease : leases.values()) {
      Validity validity = lease.validity();
      lease.extendTo(validity.until());
      if (lease.isRenewed()
          && !lease.isAwaitingReconfirmation(now)
          && validity.updateBasis(now, lease.expiryTime())) {
        context.effects().log(lease + ": " + validity.basis().logLine());
      }
    }
  }

  /**
   * Handles a suspension of unknown length. No lease is valid until it is confirmed again, and a
   * lease ends if that does not happen within the margin.
   */
  void requireReconfirmation(long now) {
    for (LeaseLifecycle lease : leases.values()) {
      lease.validity().onUnmeasuredSuspension(now);
      lease.requireReconfirmation(now, lease.membership().margin());
    }
  }

  // ------------------------------------------------------------------ transitions

  void start(LeaseLifecycle lease, long now) {
    markUsed(lease);
    lease.begin(lease.validity().until(), now);
    context.effects().phaseChanged(lease); // A report does not list a lease that is starting.
  }

  void onStarted(LeaseLifecycle lease) {
    lease.markActive();
    onPhaseChanged(lease);
  }

  /** The report is delayed, because the tasks of many slots open at about the same time. */
  void onOpened(LeaseLifecycle lease, long now) {
    lease.opening(false);
    lease.membership().reportAgain();
    lease.membership().delayReport(now);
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
      lease.membership().reportAgain();
      lease.membership().delayReport(now);
    }
    release(lease, LeaseRelease.byHolder(cause, detail, now), now);
  }

  void relinquishAll(Cause cause, String detail, long now) {
    leases.values().forEach(lease -> relinquish(lease, cause, detail, now));
  }

  /** Performs the first step of a release: the lease stays valid, but admits no new work. */
  void release(LeaseLifecycle lease, LeaseRelease release, long now) {
    if (lease.isStartingOrActive()) {
      lease.setRelease(release);
      context.effects().admissionChanged(lease);
    } else if (lease.phase() == Phase.WAITING) {
      end(lease, release.cause(), release.detail(), now);
    }
  }

  /** Withdraws the release of a lease that is STARTING or ACTIVE. */
  void withdrawRelease(LeaseLifecycle lease) {
    lease.setRelease(null);
    context.effects().admissionChanged(lease);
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
      markUsed(lease);
      lease.cancel(cause, detail);
      onPhaseChanged(lease);
    } else if (lease.isRenewed()) {
      boolean wasStopping = lease.phase() == Phase.STOPPING;
      freeze(lease, cause, detail, now);
      if (wasStopping) {
        lease.membership().reportAgain();
        context.effects().log(lease + ": the lease is no longer renewed (" + cause + ")");
      } else {
        onPhaseChanged(lease);
      }
      if (!lease.isReleaseRequested() && (cause == Cause.CLOSING || cause == Cause.RESIGNED)) {
        lease.membership().delayReport(now);
      }
    }
  }

  void endAll(Cause cause, long now) {
    leases.values().forEach(lease -> end(lease, cause, "", now));
  }

  private void freeze(LeaseLifecycle lease, Cause cause, String detail, long now) {
    GroupMembership membership = lease.membership();
    long demoteBy = now + membership.demoteNanos();
    long frozen = frozenDeadline(lease, cause, now, demoteBy);
    long stopBy =
        cause == Cause.LOST || lease.isAwaitingReconfirmation(now)
            ? NanoTimes.DISTANT_PAST
            : frozen;
    long margin =
        lease.expiryTime() > membership.deadline()
            ? context.durations().margin(GivenPromises.PROMISE_MILLIS)
            : membership.margin();
    lease.end(cause, detail, new OverrunEscalation(frozen, now, margin, demoteBy), stopBy);
  }

  /**
   * Returns the deadline for stopping. A lease that continued past its deadline under {@code
   * hold-if-fenced} does not delay a successor, so it gets the full demote deadline.
   */
  private static long frozenDeadline(LeaseLifecycle lease, Cause cause, long now, long demoteBy) {
    if (lease.membership().terms().holdIfFenced() && now >= lease.validity().confirmedUntil()) {
      return demoteBy;
    }
    return cause == Cause.LOST ? Math.min(lease.expiryTime(), now) : lease.expiryTime();
  }

  void onStopped(LeaseLifecycle lease) {
    lease.markStopped();
    onPhaseChanged(lease);
    if (leases.values().stream().noneMatch(each -> each.phase() == Phase.STOPPING)) {
      lease.membership().cancelReportDelay();
    }
    if (lease.membership().isLost()) {
      leases.remove(lease.epoch());
    }
  }

  private void onPhaseChanged(LeaseLifecycle lease) {
    lease.membership().reportAgain();
    context.effects().phaseChanged(lease);
  }

  private void markUsed(LeaseLifecycle lease) {
    usedEpochs.merge(lease.slot(), lease.epoch(), Math::max);
  }

  /** Repeats the report of each ended lease until no assignment lists it (protocol rule 14). */
  void repeatEndReports() {
    for (LeaseLifecycle lease : leases.values()) {
      if (!lease.isLive() || lease.isReleaseRequested()) {
        lease.membership().reportAgain();
      }
    }
  }

  // ------------------------------------------------------------------ queries

  /** Returns a view of all leases, ordered by epoch. */
  Collection<LeaseLifecycle> all() {
    return leases.values();
  }

  @Nullable LeaseLifecycle find(long epoch) {
    return leases.get(epoch);
  }

  boolean contains(LeaseLifecycle lease) {
    return leases.get(lease.epoch()) == lease;
  }

  /** Returns a copy of the leases that the membership was the last to list. */
  List<LeaseLifecycle> of(GroupMembership membership) {
    return leases.values().stream().filter(lease -> lease.membership() == membership).toList();
  }

  boolean hasAnyOf(GroupMembership membership) {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.membership() == membership) {
        return true;
      }
    }
    return false;
  }

  boolean isUsed(int slot, long epoch) {
    return epoch <= usedEpochs.getOrDefault(slot, 0L);
  }

  /** Returns the highest used epoch of all slots, or 0 if none has been used. */
  long highestUsedEpoch() {
    return usedEpochs.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  boolean areAllStopped() {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.phase() != Phase.STOPPED) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether there is a lease whose latest start has succeeded. */
  boolean hasSucceededStart() {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.isStartingOrActive() && lease.hasStartSucceeded()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether there is a lease that a late reconnection would cost. */
  boolean holdsAny() {
    for (LeaseLifecycle lease : leases.values()) {
      if (lease.isLive() || lease.isRenewed()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the assignment still shows a lease as working that does not work. */
  boolean hasUnreportedFailure(Assignment assignment, boolean unhealthyUnreported) {
    return assignment.leases().stream()
        .filter(assigned -> assigned.revoked() == null)
        .anyMatch(assigned -> unhealthyUnreported || isGivenUp(find(assigned.epoch()), assigned));
  }

  private static boolean isGivenUp(@Nullable LeaseLifecycle lease, AssignedLease assigned) {
    return lease != null
        && (lease.phase() == Phase.STOPPED
            || (!lease.isLive() && !lease.isRenewed())
            || (lease.isReleaseRequested() && assigned.release() == null));
  }
}
