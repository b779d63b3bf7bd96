package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The system that manages one database cluster, such as Baton or Patroni. */
interface FailoverManager {
  /** How long every system waits for a silent primary. This is Baton's default. */
  Duration TTL = Duration.ofSeconds(10);

  /** How often the primary renews its lease. */
  Duration RENEWAL_INTERVAL = TTL.dividedBy(5);

  /** How far a replica may lag and still be promoted. This is Baton's default. */
  int MAX_LAG_BYTES = 1 << 20;

  /** Configures the nodes of a new cluster, without starting them. */
  @FunctionalInterface
  interface Factory {
    FailoverManager create(DatabaseCluster cluster) throws IOException, InterruptedException;
  }

  /** Starts a node, for the first time or after it was killed, and returns its top process. */
  ProcessHandle start(Server node);

  /** Returns the primary's name if all other nodes are replicas that the system could promote. */
  Optional<String> settledPrimary() throws IOException;

  /** Requests a switchover, waits until it has ended or is refused, and returns the response. */
  String switchover(Server from, Server to) throws IOException, InterruptedException;

  /** Restarts the primary's server, and waits until it serves again. */
  default void restart(Server primary) throws IOException, InterruptedException {
    throw new UnsupportedOperationException(getClass().getSimpleName() + " restarts no server");
  }

  /** Returns the machines of the coordinators, of etcd, or of the sentinels. */
  List<Machine> coordinators();

  /** Starts one of the {@link #coordinators} that is not running, and does not wait. */
  void startCoordinator(Machine machine);

  /** Returns the system's own description of the cluster. */
  String explain() throws IOException, InterruptedException;
}
