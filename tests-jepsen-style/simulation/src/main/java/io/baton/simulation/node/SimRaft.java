package io.baton.simulation.node;

import io.baton.simulation.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A global view of the simulated Raft cluster. Identifies the leader, and verifies that committed
 * entries never change.
 */
public final class SimRaft {
  private final SimulatedCluster cluster;
  private final List<LogEntry> committed = new ArrayList<>();

  public SimRaft(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the live leader with the highest term, or null if there is none. The leader may be
   * paused or partitioned.
   */
  public @Nullable SimCoordinator leader() {
    SimCoordinator latest = null;
    for (SimCoordinator each : cluster.coordinators()) {
      if (each.process().alive() && each.raft().isLeader()) {
        boolean later = latest == null || each.raft().term() > latest.raft().term();
        latest = later ? each : latest;
      }
    }
    return latest;
  }

  /**
   * Verifies that an entry about to be applied matches the entry that other coordinators applied at
   * that index.
   *
   * @return whether this is the first time that any coordinator applies the entry
   */
  boolean recordApply(LogEntry entry) {
    if (entry.index() == committed.size() + 1L) {
      committed.add(entry);
      return true;
    }
    if (entry.index() > committed.size() || !committed.get((int) entry.index() - 1).equals(entry)) {
      throw new IllegalStateException(
          "the simulated log is inconsistent at index " + entry.index());
    }
    return false;
  }
}
