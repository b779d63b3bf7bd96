package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.ExpectedGrants;
import io.baton.simulation.tracking.ExtensionTracker;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.KeepaliveInterval;
import io.baton.simulation.tracking.OperatorCommands;
import io.baton.simulation.tracking.TrueRenewalTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks progress (guarantee 7) with time bounds. While the leader and a majority are healthy, a
 * slot may lack an active member only for a limited time, which depends on its state:
 *
 * <ul>
 *   <li>The slot has no lease, a member is READY, and nothing blocks a grant: the grant must be
 *       decided in the round that frees the slot (protocol rule 17).
 *   <li>The holder has stopped renewing: the limit is the TTL plus the allowance for clock drift,
 *       measured from when the leader applied the last renewal (protocol rule 7). A new leader may
 *       wait until its grace period ends, but not for a second TTL (protocol rule 9).
 *   <li>The holder is connected but not active: the limit is the promotion timeout. By then the
 *       holder must have reported that it failed to start, or that it stopped on its own (protocol
 *       rules 14 and 17).
 *   <li>The lease is being released: the limit is the same as for a holder that has stopped
 *       renewing, so a crash during a release does not cost a second TTL. {@link ReleasesEndInTime}
 *       checks the limit for a holder that is still connected.
 *   <li>The lease is revoked: the limit is the TTL plus the allowance for clock drift, measured
 *       from the revocation, regardless of the holder's callbacks (protocol rule 16).
 *   <li>A delay blocks the grant: the limit is the setting of that delay.
 * </ul>
 *
 * <p>From feature level 5, a TTL counts from {@link ExtensionTracker#quietSince} at the earliest.
 */
public final class SlotIsFilledInTime extends Invariant {
  /**
   * The factor by which an expiry can exceed the TTL in real time. The coordinator adds 1% to allow
   * for clock drift, and its own clock may run 0.5% slow.
   */
  private static final double DRIFT_FACTOR = 1.010 / 0.995;

  /**
   * The extra time allowed for all other delays. Timers are checked only every 100 ms. The lease
   * clock stops while a slow disk or network delays a commit. A leader that finds many sessions
   * expiring at once waits for one election timeout before it expires them.
   */
  private static final long SLACK_NANOS = 1_500 * SimScheduler.MILLI;

  /** The tolerance of a delay for drift, and for time that the leader loses to slow rounds. */
  private static final double DELAY_TOLERANCE = 1.05;

  private final TrueRenewalTimes renewalTimes;
  private final ExtensionTracker extensions;
  private final OperatorCommands commands;
  private final Map<Long, Long> grantedAt = new HashMap<>();
  private final Map<Long, Long> revokedAt = new HashMap<>();
  private final Map<Long, Long> abortedAt = new HashMap<>();

  /** The most slots that each lease's holder has had while the lease was waiting to start. */
  private final Map<Long, Integer> mostPromotions = new HashMap<>();

  /** The leases that have ended while a callback for them may still be running. */
  private final Set<Long> endedEpochs = new HashSet<>();

  // The last time at which each slot, or each member, was not waiting for a grant or an activation.
  private final Map<SimSlot, Long> slotLastSatisfiedAt = new HashMap<>();
  private final Map<String, Long> memberLastSatisfiedAt = new HashMap<>();

  private final Map<String, Long> heldBackAt = new HashMap<>();

  /** When each pending delay was first seen, by group. */
  private final Map<String, Map<PendingDelay, Long>> delayedSince = new HashMap<>();

  public SlotIsFilledInTime(
      TrueRenewalTimes renewalTimes, ExtensionTracker extensions, OperatorCommands commands) {
    this.extensions = extensions;
    this.renewalTimes = renewalTimes;
    this.commands = commands;
  }

  /** Records a history event when it is first applied. */
  public void onEvent(HistoryEvent event, long now) {
    switch (event.type()) {
      case LEASE_GRANTED -> grantedAt.put(event.epoch(), now);
      case LEASE_REVOKED -> revokedAt.put(event.epoch(), now);
      case LEASE_RELEASE_ABORTED -> abortedAt.put(event.epoch(), now);
      case LEASE_ENDED -> {
        grantedAt.remove(event.epoch());
        revokedAt.remove(event.epoch());
        abortedAt.remove(event.epoch());
        mostPromotions.remove(event.epoch());
        endedEpochs.add(event.epoch());
      }
      default -> {}
    }
  }

  /** Checks one group. Called periodically. */
  public void check(String name, HealthTracker health, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    SimCoordinator leader = health.leader();
    Group group = leader == null ? null : leader.state().group(name);
    if (leader == null || group == null || !cluster.isWithinDriftBound()) {
      slotLastSatisfiedAt.replaceAll(
          (slot, at) -> slot.group().equals(name) ? Long.valueOf(now) : at);
      memberLastSatisfiedAt.clear();
      return;
    }
    if (!group.info().holds().isEmpty()) {
      heldBackAt.put(name, now);
    }
    checkDelays(name, leader, health, now);
    endedEpochs.removeIf(epoch -> cluster.agents().stream().noneMatch(a -> a.isBusyWith(epoch)));
    Set<Integer> active = active(name, cluster);
    for (Slot slot : group.slots().values()) {
      check(slot, active.contains(slot.index()), group, leader, health, cluster);
    }
    for (Member member : group.members().values()) {
      check(member, group, leader, health, now);
    }
  }

  private void check(
      Slot slot,
      boolean active,
      Group group,
      SimCoordinator leader,
      HealthTracker health,
      SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    SimSlot name = new SimSlot(slot.group(), slot.index());
    if (active || (slot.lease() == null && !ExpectedGrants.slot(leader.state(), group, slot))) {
      slotLastSatisfiedAt.put(name, now);
      return;
    }
    long waitingSince =
        Math.max(slotLastSatisfiedAt.computeIfAbsent(name, n -> now), health.healthySince());
    Lease lease = slot.lease();
    long deadline =
        lease == null
            ? waitingSince + SLACK_NANOS
            : deadline(lease, group, waitingSince, leader, health, cluster);
    if (now > deadline) {
      recordViolation(
          name
              + " has had no active member for "
              + (now - waitingSince) / SimScheduler.MILLI
              + " ms, which exceeds the bound by "
              + (now - deadline) / SimScheduler.MILLI
              + " ms: "
              + slot);
    }
    cluster.recordCase(
        CoverageCase.SILENT_HOLDER_TIMED,
        lease != null
            && now - renewalTimes.of(leader, lease.session()).at()
                > expiryNanos(group.info().spec()));
  }

  /** Checks a member of a group in which every member gets its own slot. */
  private void check(
      Member member, Group group, SimCoordinator leader, HealthTracker health, long now) {
    String name = member.group() + "/" + member.id();
    if (!ExpectedGrants.member(leader.state(), group, member)) {
      memberLastSatisfiedAt.put(name, now);
      return;
    }
    long waitingSince =
        Math.max(memberLastSatisfiedAt.computeIfAbsent(name, n -> now), health.healthySince());
    if (now > waitingSince + SLACK_NANOS) {
      recordViolation(
          name
              + " is ready, but has had no slot for "
              + (now - waitingSince) / SimScheduler.MILLI
              + " ms");
    }
  }

  /** Checks that a delay blocks grants for no longer than an operator has ever configured. */
  private void checkDelays(String group, SimCoordinator leader, HealthTracker health, long now) {
    Map<PendingDelay, Long> earlier = delayedSince.getOrDefault(group, Map.of());
    Map<PendingDelay, Long> current = new HashMap<>();
    for (PendingDelay delay : leader.state().pendingDelays()) {
      if (delay.group().equals(group) && ExpectedGrants.blocksGrants(delay)) {
        long since = earlier.getOrDefault(delay, now);
        current.put(delay, since);
        long waited = now - Math.max(since, Math.max(health.healthySince(), health.readyAt()));
        long millis =
            commands
                .specs(group)
                .mapToLong(spec -> ExpectedGrants.delayMillis(delay, spec))
                .max()
                .orElse(0);
        if (waited > millis * SimScheduler.MILLI * DELAY_TOLERANCE + 2 * SLACK_NANOS) {
          recordViolation(
              "%s still blocks grants after %d ms, but is configured to last %d ms"
                  .formatted(delay, waited / SimScheduler.MILLI, millis));
        }
      }
    }
    delayedSince.put(group, current);
  }

  private static Set<Integer> active(String group, SimulatedCluster cluster) {
    Set<Integer> slots = new HashSet<>();
    for (SimAgent each : cluster.agents()) {
      for (LeaseLifecycle lifecycle : each.validLeases()) {
        if (lifecycle.group().equals(group)) {
          slots.add(lifecycle.slot());
        }
      }
    }
    return slots;
  }

  private long deadline(
      Lease lease,
      Group group,
      long waitingSince,
      SimCoordinator leader,
      HealthTracker health,
      SimulatedCluster cluster) {
    GroupSpec spec = group.info().spec();
    long granted = grantedAt.getOrDefault(lease.epoch(), 0L);
    long held = heldBackAt.getOrDefault(group.info().name(), 0L);
    long from =
        Math.max(
            Math.max(held, health.healthySince()), extensions.quietSince(lease.session(), leader));
    long renewed = renewalTimes.of(leader, lease.session()).at();
    long silent = Math.max(renewed, from) + expiryNanos(spec);
    long deadline = Math.max(silent, health.readyAt() + graceNanos(spec));
    if (lease.isRevoked()) {
      long revoked = revokedAt.getOrDefault(lease.epoch(), 0L);
      long forced = Math.max(revoked, Math.max(from, health.readyAt())) + expiryNanos(spec);
      deadline = Math.min(deadline, forced);
    } else if (lease.release() == null) {
      long assignedAt = abortedAt.getOrDefault(lease.epoch(), granted);
      long connectedSince =
          Math.max(waitingSince, Math.max(assignedAt, health.connectedSince(lease.session())));
      if (connectedSince != Long.MAX_VALUE) {
        int slots =
            mostPromotions.merge(lease.epoch(), promotions(group, lease, cluster), Math::max);
        long promotions = slots * spec.promoteMillis() * SimScheduler.MILLI;
        deadline = Math.min(deadline, connectedSince + promotions + promiseWaitNanos(spec));
      }
    }
    return Math.max(deadline, granted) + SLACK_NANOS;
  }

  /**
   * Returns the number of slots that the lease's holder has in the group. A group runs one callback
   * at a time, so the holder is promoted for its slots one after another. Slots that it has lost
   * count as one more while their callback is running.
   */
  private int promotions(Group group, Lease lease, SimulatedCluster cluster) {
    boolean busyWithLostSlot =
        group.info().spec().mode() != GroupMode.ACTIVE_PASSIVE
            && cluster.agents().stream()
                .filter(agent -> agent.session() == lease.session())
                .anyMatch(agent -> endedEpochs.stream().anyMatch(agent::isBusyWith));
    int promotions = busyWithLostSlot ? 1 : 0;
    for (Slot slot : group.slots().values()) {
      Lease other = slot.lease();
      promotions += other != null && other.session() == lease.session() ? 1 : 0;
    }
    return promotions;
  }

  /**
   * Returns how long a member may have to wait for its promise to a peer to expire before it can
   * become active.
   */
  private static long promiseWaitNanos(GroupSpec spec) {
    boolean agree =
        spec.failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE;
    return agree ? (long) (2 * SimScheduler.SECOND * DRIFT_FACTOR) : 0;
  }

  private static long expiryNanos(GroupSpec spec) {
    return (long) (spec.ttlMillis() * SimScheduler.MILLI * DRIFT_FACTOR);
  }

  private static long graceNanos(GroupSpec spec) {
    return (long) (KeepaliveInterval.graceNanos(spec) * DRIFT_FACTOR);
  }
}
