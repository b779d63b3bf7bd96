package io.baton.simulation.tracking;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which coordinators and agent connections are healthy, and since when. Updated periodically.
 */
public final class HealthTracker {
  /**
   * The time that a recovered coordinator has to catch up before it counts as healthy.
   */
  private static final long RECOVERY = SimScheduler.SECOND;

  /**
   * A leader's lease clock has certainly stopped once its oldest round in flight is this old.
   */
  private static final long STALLED = 400 * SimScheduler.MILLI;

  private final SimulatedCluster world;
  private final TrueRenewalTimes notes;
  private final Map<SimCoordinator, Long> troubledAt = new HashMap<>();
  private final Map<SimCoordinator, Long> readyAt = new HashMap<>();
  private final Map<SimCoordinator, Long> stalledAt = new HashMap<>();
  private final Map<Long, Long> unservedAt = new HashMap<>();
  private @Nullable SimCoordinator leader;
  private long unwellAt;

  public HealthTracker(SimulatedCluster world, TrueRenewalTimes notes) {
    this.world = world;
    this.notes = notes;
  }

  public void ready(SimCoordinator by) {
    readyAt.put(by, world.scheduler().now());
  }

  public void look() {
    long now = world.scheduler().now();
    SimCoordinator latest = world.raft().leader();
    leader = latest != null && latest.isReady() ? latest : null;
    int well = 0;
    for (SimCoordinator each : world.coordinators()) {
      if (!isWell(each)) {
        troubledAt.put(each, now);
      }
      well += now - troubledAt.getOrDefault(each, -RECOVERY) >= RECOVERY ? 1 : 0;
      countLost(each, now);
    }
    boolean majority = well > world.coordinatorCount() / 2;
    if (leader != null && (!majority || world.links().lagging())) {
      unwellAt = now;
    }
    for (SimAgent each : world.agents()) {
      if (leader == null || !isServed(each, leader)) {
        unservedAt.put(each.session(), now);
      }
    }
  }

  private boolean isWell(SimCoordinator each) {
    SimCoordinator to = leader;
    return each.life().running()
        && !each.disk().stalled()
        && (to == null || to == each || !world.links().cutBetween(each.index(), to.index()));
  }

  private void countLost(SimCoordinator each, long now) {
    boolean stalled = each.isReady() && each.raft().oldestInFlight() > STALLED;
    Long before = stalledAt.remove(each);
    if (stalled) {
      if (before != null) {
        notes.lose(each, now - before);
      }
      stalledAt.put(each, now);
    }
  }

  private boolean isServed(SimAgent agent, SimCoordinator by) {
    return agent.isConnectedTo(by) && !world.links().cutBetween(agent.index(), by.index());
  }

  /**
   * Returns the current leader, or null if there is none or it is not ready.
   */
  public @Nullable SimCoordinator leader() {
    return leader;
  }

  /**
   * Returns the time at which the coordinator last became a ready leader.
   */
  public long readyAt(SimCoordinator by) {
    return readyAt.getOrDefault(by, 0L);
  }

  /**
   * Returns the time at which the current leader became ready.
   */
  public long readyAt() {
    return readyAt.getOrDefault(leader, 0L);
  }

  /**
   * Returns the time since which the current leader and a majority have been healthy.
   */
  public long wellSince() {
    return Math.max(unwellAt, troubledAt.getOrDefault(leader, 0L));
  }

  /**
   * Returns the time since which a session's agent has had a working connection to the leader, or {@code Long.MAX_VALUE} if no agent has that session.
   */
  public long servedSince(long session) {
    boolean lives = world.agents().stream().anyMatch(agent -> agent.session() == session);
    return lives ? unservedAt.getOrDefault(session, 0L) : Long.MAX_VALUE;
  }
}
