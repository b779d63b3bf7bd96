package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the conditions that guarantee 1 (at most one holder) depends on, so that a bug is detected even if two agents never happen to overlap (protocol rules 7, 8, 11 and 16):
 * <ul> <li>No agent considers a lease valid after it has ended. <li>An agent's deadline is before the earliest time at which any coordinator could end the lease. <li>No coordinator ends a lease before that time. </ul>
 */
public final class ValidLeaseIsCovered extends Invariant {
  /**
   * The data that determines the earliest time at which a lease can end.
   */
  private static final class Cover {
    private final String group;
    private final long session;

    /**
     * The time at which the revocation was first applied. Later renewals do not extend the lease.
     */
    private long revokedAt = Long.MAX_VALUE;

    private Cover(String group, long session) {
      this.group = group;
      this.session = session;
    }
  }

  /**
   * The time at which each session's last renewal was first applied.
   */
  private final Map<Long, Long> renewedAt = new HashMap<>();

  private final PeersKeepPromises peers;
  private final Map<Long, Cover> covers = new HashMap<>();
  private final Map<String, GroupInfo> specs = new HashMap<>();
  private final Map<Long, Long> loweredAt = new HashMap<>();

  public ValidLeaseIsCovered(PeersKeepPromises peers) {
    this.peers = peers;
  }

  /**
   * Records that a keepalive or join was applied for the first time.
   */
  public void renewed(long session, long now) {
    renewedAt.put(session, now);
  }

  /**
   * Checks a history event when it is first applied.
   */
  public void happened(HistoryEvent event, SimulatedCluster world, SimCoordinator by) {
    long now = world.scheduler().now();
    switch (event.type()) {
      case LEASE_GRANTED -> covers.put(event.epoch(), new Cover(event.group(), event.session()));
      case LEASE_REVOKED -> revoked(event.epoch(), now);
      case LEASE_ENDED -> ended(event, world);
      case MEMBER_GONE -> gone(event, world);
      case MEMBER_JOINED -> renewed(event.session(), now);
      case GROUP_CREATED, GROUP_CHANGED, TTL_SETTLED -> spec(by.state().group(event.group()), now);
      default -> {}
    }
  }

  private void revoked(long epoch, long now) {
    Cover cover = covers.get(epoch);
    if (cover != null) {
      cover.revokedAt = now;
    }
  }

  /**
   * Checks that a member is not expired before the TTL has passed since its last renewal (protocol rule 7).
   */
  private void gone(HistoryEvent event, SimulatedCluster world) {
    if (event.cause() == Cause.SESSION_EXPIRED) {
      Cover cover = new Cover(event.group(), event.session());
      tooSoon(event, coveredUntil(cover), world);
    }
  }

  private void tooSoon(HistoryEvent event, long covered, SimulatedCluster world) {
    if (world.promisesOneHolder(event.group()) && world.scheduler().now() < covered) {
      violated(
          event.member() + ": " + event.type() + " (" + event.cause() + ") came too early; the member may rely on its session until " + covered / SimScheduler.MILLI + " ms");
    }
  }

  private void ended(HistoryEvent event, SimulatedCluster world) {
    Cover cover = covers.remove(event.epoch());
    if (cover != null
        && (event.cause() == Cause.SESSION_EXPIRED || event.cause() == Cause.FORCED)) {
      tooSoon(event, coveredUntil(cover), world);
    }
    for (SimAgent agent : world.agents()) {
      for (LeaseLifecycle tenure : agent.beliefs()) {
        if (tenure.epoch() == event.epoch()
            && world.promisesOneHolder(event.group())
            && !peers.carry(tenure.epoch(), agent.trueEndOf(tenure))) {
          violated(agent.id() + " still considers " + tenure + " valid, although it has ended: " + event.cause());
        }
      }
    }
  }

  private void spec(@Nullable Group group, long now) {
    if (group != null) {
      specs.put(group.info().name(), group.info());
      group.info().holds().forEach(h -> loweredAt.putIfAbsent(h.specRevision(), now));
    }
  }

  /**
   * Returns whether a lease has neither ended nor been revoked.
   */
  public boolean stands(long epoch) {
    Cover cover = covers.get(epoch);
    return cover != null && cover.revokedAt == Long.MAX_VALUE;
  }

  /**
   * Returns whether the lease, or the promises of the holder's peers, last until the given true time.
   */
  boolean covers(long epoch, long until) {
    Cover cover = covers.get(epoch);
    return (cover != null && until <= coveredUntil(cover)) || peers.carry(epoch, until);
  }

  /**
   * Checks an agent that has just processed an input.
   */
  public void look(SimAgent agent, SimulatedCluster world) {
    for (LeaseLifecycle tenure : agent.beliefs()) {
      if (world.promisesOneHolder(tenure.group())) {
        look(agent, tenure, world);
      }
    }
  }

  private void look(SimAgent agent, LeaseLifecycle tenure, SimulatedCluster world) {
    Cover cover = covers.get(tenure.epoch());
    long until = agent.trueEndOf(tenure);
    boolean carried = peers.carry(tenure.epoch(), until);
    if (carried && (cover == null || until > coveredUntil(cover))) {
      world.covered(CoverageCase.RELIED_ON_PEERS);
      return;
    }
    if (cover == null) {
      violated(agent.id() + " considers epoch " + tenure.epoch() + " valid, although it has ended");
      return;
    }
    long covered = coveredUntil(cover);
    if (until > covered) {
      violated(
          agent.id() + " considers epoch " + tenure.epoch() + " valid until " + until / SimScheduler.MILLI + " ms, but its lease may end at " + covered / SimScheduler.MILLI + " ms");
    }
  }

  private long coveredUntil(Cover cover) {
    GroupInfo spec = specs.get(cover.group);
    long renewed = renewedAt.getOrDefault(cover.session, 0L);
    long counts = Math.min(renewed, cover.revokedAt);
    if (spec == null) {
      return counts;
    }
    long until = counts + spec.spec().ttlMillis() * SimScheduler.MILLI;
    for (GroupInfo.Hold hold : spec.holds()) {
      long lowered = loweredAt.getOrDefault(hold.specRevision(), 0L);
      until = Math.max(until, lowered + hold.oldTtlMillis() * SimScheduler.MILLI);
    }
    return until;
  }
}
