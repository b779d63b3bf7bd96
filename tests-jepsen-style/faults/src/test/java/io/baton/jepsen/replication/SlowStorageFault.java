package io.baton.jepsen.replication;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The faults that {@link SlowStorage} injects. Each returns once the cluster has overcome it. */
enum SlowStorageFault {
  SWITCHOVER("Switchover"),
  RESTART("Restart of the primary"),
  KILL_BACKEND("`kill -9` of a backend"),
  KILL_NODE("`kill -9` of the primary's node"),
  KILL_ALL_NODES("`kill -9` of all nodes"),
  FROZEN_DISK("The primary's disk freezes"),
  CLONE("A replica loses its data");

  /** The default {@code stall-timeout}, and time for a failover. */
  private static final Duration FROZEN_TIME = Duration.ofSeconds(100);

  private static final String STANDBYS =
      "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND replay_lsn IS NOT NULL";

  final String title;

  SlowStorageFault(String title) {
    this.title = title;
  }

  /** Returns whether the pause must be about as short as under Patroni. */
  boolean isCompared() {
    return this != FROZEN_DISK && this != CLONE;
  }

  /**
   * Injects the fault.
   *
   * @param backend the process of a session on the primary
   * @return the repair, which is left until the disks are fast again
   */
  FaultRepair inject(DatabaseCluster cluster, Server primary, Server replica, long backend)
      throws IOException, InterruptedException {
    Commit before = cluster.awaitCommit();
    FaultRepair repair = () -> {};
    switch (this) {
      case SWITCHOVER -> cluster.note(cluster.manager.switchover(primary, replica));
      case RESTART -> cluster.manager.restart(primary);
      case KILL_BACKEND -> ProcessHandle.of(backend).orElseThrow().destroyForcibly();
      case KILL_NODE -> repair = cluster.kill(primary);
      case KILL_ALL_NODES ->
          FaultRepair.all(cluster.nodes.stream().map(cluster::kill).toList()).repair();
      case FROZEN_DISK -> {
        repair = primary.machine().slowDownDisk(Duration.ofDays(1));
        var _ = cluster.writer.next(FROZEN_TIME, next -> next.streak() != before.streak());
        return repair;
      }
      case CLONE -> {
        FaultRepair restart = cluster.kill(replica);
        replica.machine().run(List.of("rm", "-r", ((Postgres) replica).data().toString()));
        restart.repair();
        // The open transaction keeps the new standby from accepting connections.
        String all = "" + cluster.others(primary).size();
        cluster.await(
            replica + " to stream",
            () ->
                Optional.of(PostgresClient.execute((Postgres) primary, STANDBYS))
                    .filter(all::equals));
        return repair;
      }
    }
    cluster.awaitCommit(next -> next.streak() != before.streak());
    return repair;
  }
}
