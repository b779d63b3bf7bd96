package io.baton.simulation.platform;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import org.jspecify.annotations.Nullable;

/**
 * The hop of a stream between a follower and the leader. Like the stream itself, it keeps its
 * messages in order, and delivers nothing after a lost one.
 */
final class SimRelay {
  private final SimulatedCluster cluster;
  private final SimCoordinator follower;
  private final SimCoordinator leader;
  private final SimProcess followerThreads;
  private final SimProcess leaderProcess;
  private long upAt;
  private long downAt;

  private SimRelay(SimulatedCluster cluster, SimCoordinator follower, SimCoordinator leader) {
    this.cluster = cluster;
    this.follower = follower;
    this.leader = leader;
    this.followerThreads = follower.networkThreads();
    this.leaderProcess = leader.process();
  }

  /** Returns a relay to the leader, or null if the coordinator must respond itself. */
  static @Nullable SimRelay open(SimulatedCluster cluster, SimCoordinator from) {
    SimCoordinator leader = from.raft().leader();
    if (leader == null || leader == from || !leader.process().alive()) {
      return null;
    }
    return new SimRelay(cluster, from, leader);
  }

  SimCoordinator leader() {
    return leader;
  }

  boolean isFlowing() {
    return upAt != SimLinks.LOST
        && downAt != SimLinks.LOST
        && followerThreads.isRunning()
        && !isBlocked()
        && !cluster.links().isCutBetween(follower.index(), leader.index());
  }

  private boolean isBlocked() {
    return !cluster
        .links()
        .carriesRelaysSince(follower.index(), leader.index(), cluster.scheduler().now());
  }

  void toLeader(Runnable message) {
    upAt = send(follower, leader, upAt, () -> leaderProcess.run(() -> leader.runStep(message)));
  }

  void toFollower(Runnable message) {
    downAt = send(leader, follower, downAt, () -> followerThreads.run(message));
  }

  private long send(SimCoordinator from, SimCoordinator to, long previousAt, Runnable message) {
    long at = cluster.links().arrival(from.index(), to.index());
    if (previousAt == SimLinks.LOST || at == SimLinks.LOST || isBlocked()) {
      return SimLinks.LOST;
    }
    at = Math.max(at, previousAt + 1);
    cluster.scheduler().at(at, message);
    return at;
  }
}
