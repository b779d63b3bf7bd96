package io.baton.simulation.tracking;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which coordinators and agent connections are healthy, and since when. Updated
 * periodically.
 */
public final class HealthTracker {
  /** The time that a recovered coordinator has to catch up before it counts as healthy. */
  private static final long RECOVERY_NANOS = SimScheduler.SECOND;

  /**
   * A round of this age, or of three commit times if that is more, stops the leader's lease clock.
   */
  private static final long STALLED_NANOS = 250 * SimScheduler.MILLI;

  /** The time by which the leader has certainly noticed such a round. */
  private static final long NOTICE_NANOS = 150 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final TrueRenewalTimes renewalTimes;
  private final Map<SimCoordinator, Long> unhealthyAt = new HashMap<>();
  private final Map<SimCoordinator, Long> readyAt = new HashMap<>();
  private final Map<SimCoordinator, Long> stalledAt = new HashMap<>();
  private final Map<Long, Long> disconnectedAt = new HashMap<>();
  private @Nullable SimCoordinator leader;
  private long clusterUnhealthyAt;

  public HealthTracker(SimulatedCluster cluster, TrueRenewalTimes renewalTimes) {
    this.cluster = cluster;
    this.renewalTimes = renewalTimes;
  }

  public void onLeaderReady(SimCoordinator coordinator) {
    readyAt.put(coordinator, cluster.scheduler().now());
  }

  public void update() {
    long now = cluster.scheduler().now();
    SimCoordinator latest = cluster.raft().leader();
    leader = latest != null && latest.isReady() ? latest : null;
    int healthy = 0;
    for (SimCoordinator each : cluster.coordinators()) {
      if (!isHealthy(each)) {
        unhealthyAt.put(each, now);
      }
      healthy += now - unhealthyAt.getOrDefault(each, -RECOVERY_NANOS) >= RECOVERY_NANOS ? 1 : 0;
      recordStalledTime(each, now);
    }
    boolean majority = healthy > cluster.coordinatorCount() / 2;
    if (leader != null && (!majority || cluster.links().isLagging())) {
      clusterUnhealthyAt = now;
    }
    for (SimAgent each : cluster.agents()) {
      if (leader == null || !each.isConnectedTo(leader)) {
        disconnectedAt.put(each.session(), now);
      }
    }
  }

  private boolean isHealthy(SimCoordinator each) {
    SimCoordinator to = leader;
    return each.process().isRunning()
        && !each.disk().isStalled()
        && !each.cpuShortage().isActive()
        && (to == null || to.raft().countsOn(each))
        && (to == null || to == each || !cluster.links().isCutBetween(each.index(), to.index()));
  }

  private void recordStalledTime(SimCoordinator each, long now) {
    long limit = Math.max(STALLED_NANOS, 3 * each.raft().paceNanos()) + NOTICE_NANOS;
    boolean stalled = each.isReady() && each.raft().oldestInFlightNanos() > limit;
    Long before = stalledAt.remove(each);
    if (stalled) {
      if (before != null) {
        renewalTimes.addStalledTime(each, now - before);
      }
      stalledAt.put(each, now);
    }
  }

  /** Returns the current leader, or null if there is none or it is not ready. */
  public @Nullable SimCoordinator leader() {
    return leader;
  }

  /** Returns the time at which the coordinator last became a ready leader. */
  public long readyAt(SimCoordinator coordinator) {
    return readyAt.getOrDefault(coordinator, 0L);
  }

  /** Returns the time at which the current leader became ready. */
  public long readyAt() {
    return readyAt.getOrDefault(leader, 0L);
  }

  /** Returns the time since which the current leader and a majority have been healthy. */
  public long healthySince() {
    return Math.max(clusterUnhealthyAt, unhealthyAt.getOrDefault(leader, 0L));
  }

  /**
   * Returns the time since which a session's agent has had a working connection to the leader, or
   * {@code Long.MAX_VALUE} if no agent has that session.
   */
  public long connectedSince(long session) {
    boolean exists = cluster.agents().stream().anyMatch(agent -> agent.session() == session);
    return exists ? disconnectedAt.getOrDefault(session, 0L) : Long.MAX_VALUE;
  }
}
