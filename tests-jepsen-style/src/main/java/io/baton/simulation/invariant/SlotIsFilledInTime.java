package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.ExpectedGrants;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.KeepaliveInterval;
import io.baton.simulation.tracking.TrueRenewalTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks progress (guarantee 7) with time bounds. While the leader and a majority are healthy, a slot may lack an active member only for a limited time, which depends on its state:
 * <ul> <li>The slot has no lease, a member is READY, and nothing blocks a grant: the grant is decided in the round that frees the slot (protocol rule 17). <li>The holder is silent: the TTL plus the drift bound, from when the leader applied the last renewal (protocol rule 7). A new leader may wait until its grace period ends, but not for a second TTL (protocol rule 9). <li>The holder is connected but not active: the promotion timeout, after which the holder must have reported a lapse (protocol rules 14 and 17). <li>The lease is being released: the bound for a silent holder applies unchanged, so a crash during a request does not cost a second TTL. {@link ReleasesEndInTime} bounds a connected holder. <li>The lease is revoked: the TTL plus the drift bound, from the revocation, regardless of the holder's callbacks (protocol rule 16). </ul>
 */
public final class SlotIsFilledInTime extends Invariant {
  /**
   * The factor for the coordinator's drift bound and for a clock that runs 0.5% slow.
   */
  private static final double EXPIRY = 1.010 / 0.995;

  /**
   * The allowance for all other delays: ticks of 100 ms, rounds on slow disks and links during which the lease clock stops, and a leader that defers a mass expiry for one election timeout.
   */
  private static final long SLACK = 1_500 * SimScheduler.MILLI;

  private final TrueRenewalTimes notes;
  private final Map<Long, Long> grantedAt = new HashMap<>();
  private final Map<Long, Long> revokedAt = new HashMap<>();
  private final Map<Long, Long> abortedAt = new HashMap<>();
  private final Map<SimSlot, Long> filledAt = new HashMap<>();
  private final Map<String, Long> servedAt = new HashMap<>();
  private final Map<String, Long> heldBackAt = new HashMap<>();

  public SlotIsFilledInTime(TrueRenewalTimes notes) {
    this.notes = notes;
  }

  /**
   * Records a history event when it is first applied.
   */
  public void happened(HistoryEvent event, long now) {
    switch (event.type()) {
      case LEASE_GRANTED -> grantedAt.put(event.epoch(), now);
      case LEASE_REVOKED -> revokedAt.put(event.epoch(), now);
      case LEASE_RELEASE_ABORTED -> abortedAt.put(event.epoch(), now);
      case LEASE_ENDED -> {
        grantedAt.remove(event.epoch());
        revokedAt.remove(event.epoch());
        abortedAt.remove(event.epoch());
      }
      default -> {}
    }
  }

  /**
   * Checks one group. Called periodically.
   */
  public void look(String name, HealthTracker health, SimulatedCluster world) {
    long now = world.scheduler().now();
    SimCoordinator leader = health.leader();
    Group group = leader == null ? null : leader.state().group(name);
    if (leader == null || group == null || !world.withinDrift()) {
      filledAt.replaceAll((slot, at) -> slot.group().equals(name) ? Long.valueOf(now) : at);
      servedAt.clear();
      return;
    }
    if (!group.info().holds().isEmpty()) {
      heldBackAt.put(name, now);
    }
    Set<Integer> active = active(name, world);
    for (Slot slot : group.slots().values()) {
      look(slot, active.contains(slot.index()), group, leader, health, world);
    }
    for (Member member : group.members().values()) {
      look(member, group, leader, health, now);
    }
  }

  private void look(
      Slot slot,
      boolean active,
      Group group,
      SimCoordinator leader,
      HealthTracker health,
      SimulatedCluster world) {
    long now = world.scheduler().now();
    SimSlot name = new SimSlot(slot.group(), slot.index());
    if (active || (slot.lease() == null && !ExpectedGrants.slot(leader.state(), group, slot))) {
      filledAt.put(name, now);
      return;
    }
    long begun = Math.max(filledAt.computeIfAbsent(name, n -> now), health.wellSince());
    Lease lease = slot.lease();
    long due = lease == null ? begun + SLACK : due(lease, group, begun, leader, health);
    if (now > due) {
      violated(
          name + " has had no active member for " + (now - begun) / SimScheduler.MILLI + " ms, which exceeds the bound by " + (now - due) / SimScheduler.MILLI + " ms: " + slot);
    }
    world.covered(
        CoverageCase.SILENT_HOLDER_TIMED,
        lease != null
            && now - notes.of(leader, lease.session()).at() > expiry(group.info().spec()));
  }

  /**
   * Checks a member of a group in which every member gets its own slot.
   */
  private void look(
      Member member, Group group, SimCoordinator leader, HealthTracker health, long now) {
    String name = member.group() + "/" + member.id();
    if (!ExpectedGrants.member(leader.state(), group, member)) {
      servedAt.put(name, now);
      return;
    }
    long begun = Math.max(servedAt.computeIfAbsent(name, n -> now), health.wellSince());
    if (now > begun + SLACK) {
      violated(name + " is ready, but has had no slot for " + (now - begun) / SimScheduler.MILLI + " ms");
    }
  }

  private static Set<Integer> active(String group, SimulatedCluster world) {
    Set<Integer> slots = new HashSet<>();
    for (SimAgent each : world.agents()) {
      for (LeaseLifecycle tenure : each.beliefs()) {
        if (tenure.group().equals(group)) {
          slots.add(tenure.slot());
        }
      }
    }
    return slots;
  }

  private long due(
      Lease lease, Group group, long begun, SimCoordinator leader, HealthTracker health) {
    GroupSpec spec = group.info().spec();
    long granted = grantedAt.getOrDefault(lease.epoch(), 0L);
    long held = heldBackAt.getOrDefault(group.info().name(), 0L);
    long from = Math.max(held, health.wellSince());
    long renewed = notes.of(leader, lease.session()).at();
    long silent = Math.max(renewed, from) + expiry(spec);
    long due = Math.max(silent, health.readyAt() + grace(spec));
    if (lease.revoked()) {
      long revoked = revokedAt.getOrDefault(lease.epoch(), 0L);
      long forced = Math.max(revoked, Math.max(from, health.readyAt())) + expiry(spec);
      due = Math.min(due, forced);
    } else if (lease.release() == null) {
      long ordered = abortedAt.getOrDefault(lease.epoch(), granted);
      long heard = Math.max(begun, Math.max(ordered, health.servedSince(lease.session())));
      if (heard != Long.MAX_VALUE) {
        long turns = turns(group, lease) * spec.promoteMillis() * SimScheduler.MILLI;
        due = Math.min(due, heard + turns + promises(spec));
      }
    }
    return Math.max(due, granted) + SLACK;
  }

  /**
   * Returns the number of slots that the lease's holder has in the group. A group runs one callback at a time, so the holder is promoted for its slots one after another.
   */
  private static int turns(Group group, Lease lease) {
    int turns = 0;
    for (Slot slot : group.slots().values()) {
      Lease other = slot.lease();
      turns += other != null && other.session() == lease.session() ? 1 : 0;
    }
    return turns;
  }

  /**
   * Returns how long a member may have to wait for its promise to a peer to expire before it can become active.
   */
  private static long promises(GroupSpec spec) {
    boolean agree =
        spec.failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE;
    return agree ? (long) (2 * SimScheduler.SECOND * EXPIRY) : 0;
  }

  private static long expiry(GroupSpec spec) {
    return (long) (spec.ttlMillis() * SimScheduler.MILLI * EXPIRY);
  }

  private static long grace(GroupSpec spec) {
    return (long) (KeepaliveInterval.grace(spec) * EXPIRY);
  }
}
