package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records what confirmed extensions have promised, in true time. A promise counts even if the agent
 * never learns of it. Its length is computed from the messages, and not taken from the agent.
 */
public final class ExtensionTracker {
  /** A request for an extension, and the time until which a confirmation covers its ticket. */
  public record Extension(long session, long ticket, long until) {}

  private final SimulatedCluster cluster;

  /** The end of each extended ticket's cover, by session and log index. */
  private final Map<Long, TreeMap<Long, Long>> covers = new HashMap<>();

  private final Map<Long, Long> askedAt = new HashMap<>();

  /** The sessions whose last request could save neither a lease nor a lock. */
  private final Set<Long> needless = new HashSet<>();

  public ExtensionTracker(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public Extension onSent(SimAgent agent, ExtensionRequest request) {
    if (agent.dependsOnDeadline()) {
      needless.remove(request.session());
    } else {
      needless.add(request.session());
    }
    cluster.recordCase(CoverageCase.ASKED_FOR_LOCK, agent.locks().dependOnDeadline());
    cluster.recordCase(CoverageCase.ASKED_FOR_GRANT, agent.hasWaitingGrant());
    AcknowledgedRenewals.Acknowledged renewal = agent.renewals().ofTicket(request.ticket().index());
    return new Extension(
        request.session(),
        request.ticket().index(),
        Math.min(
            cluster.scheduler().now() + renewal.ttlNanos(),
            renewal.sentAt() + cluster.maxTtlMillis() * SimScheduler.MILLI));
  }

  public void onVoterAsked(long session) {
    if (!needless.contains(session)) {
      askedAt.put(session, cluster.scheduler().now());
    }
  }

  public void onConfirmed(Extension extension) {
    covers
        .computeIfAbsent(extension.session, unused -> new TreeMap<>())
        .merge(extension.ticket, extension.until, Math::max);
  }

  /** Returns until when extensions cover a session's tickets from one index to before another. */
  public long coveredUntil(long session, long fromIndex, long toIndex) {
    TreeMap<Long, Long> tickets = covers.get(session);
    if (tickets == null) {
      return 0;
    }
    tickets.values().removeIf(until -> until < cluster.scheduler().now());
    return tickets.subMap(fromIndex, toIndex).values().stream().reduce(0L, Math::max);
  }

  /**
   * Returns the time from which a barrier may wait for a TTL: when a voter was last asked for an
   * extension that the session needed, or last had to assume one.
   */
  public long quietSince(long session, SimCoordinator leader) {
    if (leader.state().cluster().featureLevel() < FeatureLevel.FIFTH) {
      return 0;
    }
    long since = Math.max(leader.stateLoadedAt(), cluster.raft().votersChangedAt());
    for (SimCoordinator each : cluster.coordinators()) {
      since = Math.max(since, each.startedAt());
    }
    return Math.max(since, askedAt.getOrDefault(session, 0L));
  }
}
