package io.baton.jepsen.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The system that manages one database cluster, such as Baton or Patroni. */
interface FailoverManager {
  /** How long every system waits for a silent primary. */
  Duration TTL = Duration.ofSeconds(10);

  /** How often the primary renews its lease. */
  Duration RENEWAL_INTERVAL = TTL.dividedBy(5);

  /** How far a replica may lag and still be promoted. */
  int MAX_LAG_BYTES = 1 << 20;

  /** Configures a new cluster on empty machines, without starting them. */
  @FunctionalInterface
  interface Factory {
    /** The name is unique within the run, and valid as the name of a group. */
    FailoverManager create(
        Testbed testbed, String name, Configuration configuration, List<Machine> machines)
        throws IOException, InterruptedException;
  }

  /** Boots a machine, for the first time or after it was killed. */
  void start(Machine machine);

  /**
   * Returns the primary's name if the system is ready for the next fault: all other machines are
   * replicas that it could promote.
   */
  Optional<String> settledPrimary() throws IOException;

  /** Requests a switchover, waits until it has ended or is refused, and returns the response. */
  String switchover(Machine from, Machine to) throws IOException, InterruptedException;

  /** Returns the IP addresses from which the machines are cut off while coordinators are away. */
  List<String> coordinatorAddresses();

  /** Returns the system's own description of the cluster. */
  String explain() throws IOException, InterruptedException;

  /** Stops whatever the system has started for this cluster outside of its machines. */
  default void close() {}
}
