package io.baton.jepsen.replication;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the comparison with Sentinel. */
final class RedisFaults {
  private static final Fault RESTART_EMPTY =
      new Fault("restart-empty", "The primary restarts empty", false, RedisFaults::restartEmpty);

  static final List<Fault> ALL =
      Stream.concat(Fault.COMMON.stream(), Stream.of(RESTART_EMPTY)).toList();

  private RedisFaults() {}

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
