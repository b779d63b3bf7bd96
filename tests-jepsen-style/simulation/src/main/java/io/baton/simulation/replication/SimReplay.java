package io.baton.simulation.replication;

import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.random.RandomGenerator;

/**
 * Applies the log of a model database, which sometimes stalls with or without a stated reason. One
 * database in four does not report its applied offset.
 */
final class SimReplay {
  private static final int MEAN_TICKS_BETWEEN_STALLS = 600;
  private static final long LONGEST_STALL_NANOS = 15 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final boolean reported;
  private long applied;
  private long stalledUntil;
  private String problem = "";

  SimReplay(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.reported = random.nextInt(4) != 0;
  }

  /** Applies the log up to its end, unless replay has stalled. Called periodically. */
  void advance(long offset) {
    long now = cluster.scheduler().now();
    if (now < stalledUntil) {
      applied = Math.min(applied, offset);
    } else if (!cluster.isSettling() && random.nextInt(MEAN_TICKS_BETWEEN_STALLS) == 0) {
      stalledUntil = now + random.nextLong(LONGEST_STALL_NANOS);
      problem = random.nextBoolean() ? "replay is paused" : "";
    } else {
      applied = offset;
      problem = "";
    }
  }

  /** Adds the state of the replay to a status. A primary has applied everything. */
  ReplicaCondition describe(ReplicaStatus status) {
    ReplicaCondition condition = ReplicaCondition.of(status);
    if (!reported || status.dataId().isEmpty()) {
      return condition;
    }
    return status.role() == ServiceRole.PRIMARY
        ? condition.withApplied(status.offset())
        : condition.withApplied(Math.min(applied, status.offset())).withReplayProblem(problem);
  }
}
