package io.baton.jepsen.replication;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the comparison with Sentinel. */
final class RedisFaults {
  private static final Fault RESTART_EMPTY =
      new Fault("restart-empty", "The primary restarts empty", false, RedisFaults::restartEmpty);

  private static final Fault STALE_REPLICAS =
      new Fault(
          "stale-replica",
          "Only stale replicas are left (an operator ends a refusal)",
          false,
          RedisFaults::staleReplicas);

  static final List<Fault> ALL =
      Stream.concat(Fault.COMMON.stream(), Stream.of(RESTART_EMPTY))
          .map(fault -> fault.id().equals(STALE_REPLICAS.id()) ? STALE_REPLICAS : fault)
          .toList();

  private RedisFaults() {}

  /** Baton cannot know what a restarted primary has kept, so an operator must choose it. */
  private static Observation staleReplicas(
      DatabaseCluster cluster, Machine primary, Machine replica)
      throws IOException, InterruptedException {
    Observation observation = FaultProcedures.staleReplicas(cluster, primary, replica);
    if (observation.refused() && cluster.manager() instanceof BatonManager baton) {
      // The request fails until the restarted member has reported a position.
      for (int attempt = 0;
          attempt < 9 && cluster.writer().next(FailoverManager.TTL, commit -> true).isEmpty();
          attempt++) {
        cluster.note("forcing a failover to " + primary + ": " + baton.forceFailover(primary));
      }
    }
    return observation;
  }

  /** The server crashes and finds no data files, as if it ran without persistence. */
  private static Observation restartEmpty(DatabaseCluster cluster, Machine primary, Machine replica)
      throws IOException, InterruptedException {
    Commit replicated = cluster.awaitCommit();
    cluster.awaitReplicated(replica, replicated);
    primary.run(List.of("find", Redis.DATA_DIRECTORY, "-mindepth", "1", "-delete"));
    Observation observation = FaultProcedures.killServer(cluster, primary, replica);
    cluster.awaitConverged();
    try (DatabaseClient client = cluster.connect(replica)) {
      return client.read(replicated.number()).contains(replicated.number())
          ? observation
          : Observation.ofProblem("the empty primary wiped its replicas");
    }
  }
}
