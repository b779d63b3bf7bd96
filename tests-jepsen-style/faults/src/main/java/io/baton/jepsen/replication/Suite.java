package io.baton.jepsen.replication;

import java.util.List;
import java.util.stream.Stream;

/**
 * A database, the system to compare Baton with, and the cases to run.
 *
 * @param other the other system's name, in lower case
 */
record Suite(
    Database database,
    String other,
    FailoverManager.Factory otherFactory,
    List<Configuration> configurations,
    List<Fault> faults) {
  static final String BATON = "baton";

  /** Returns the suite that a subcommand uses. */
  static Suite of(String trial) {
    return switch (trial) {
      case "postgres" -> postgres(Configuration.ALL);
      case "stale-standby" -> postgres(List.of(new Configuration(true, 2)));
      case "random" -> postgres(List.of(new Configuration(true, 2), new Configuration(true, 3)));
      case "redis" -> redis();
      default -> throw new IllegalArgumentException("unknown trial " + trial);
    };
  }

  private static Suite postgres(List<Configuration> configurations) {
    List<Fault> faults =
        Stream.concat(Fault.COMMON.stream(), Stream.of(Fault.COORDINATORS_DOWN)).toList();
    return new Suite(new Postgres(), "patroni", PatroniManager::new, configurations, faults);
  }

  private static Suite redis() {
    return new Suite(
        new Redis(),
        "sentinel",
        (testbed, name, configuration, machines) -> new SentinelManager(testbed, name, machines),
        List.of(new Configuration(false, 2), new Configuration(false, 3)),
        RedisFaults.ALL);
  }

  FailoverManager.Factory factory(String system) {
    return system.equals(BATON)
        ? (testbed, name, configuration, machines) ->
            new BatonManager(testbed, name, configuration, machines, database)
        : otherFactory;
  }
}
