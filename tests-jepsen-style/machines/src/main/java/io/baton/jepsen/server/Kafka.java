package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.FreePorts;
import io.baton.testing.MavenJars;
import io.baton.testing.Need;
import java.util.List;

/**
 * One Kafka node in KRaft mode, which needs {@link Need#KAFKA}. Its {@link #address} is the
 * bootstrap server.
 */
public final class Kafka extends Server {
  /**
   * The replication factors are those of Kafka's own single-node configuration. On a busy disk, the
   * default of 50 partitions for the offsets delays the first consumer by minutes.
   */
  private static final String SETTINGS =
      """
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@%2$s
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
      log.dirs=%3$s/data
      offsets.topic.num.partitions=1
      offsets.topic.replication.factor=1
      transaction.state.log.replication.factor=1
      transaction.state.log.min.isr=1
      """;

  private final String settings;

  /** Formats the storage of a broker that is not running yet. */
  public Kafka(Machine machine) {
    super(machine, "kafka");
    String controller = machine.address() + ":" + FreePorts.one();
    settings =
        append("settings", SETTINGS.formatted(address(), controller, directory())).toString();
    List<String> format = java(MavenJars.KAFKA, "kafka.tools.StorageTool", "format");
    machine.run(concat(format, "--cluster-id", "YmF0b24tdGVzdC1rYWZrYQ", "--config", settings));
  }

  @Override
  public List<String> command() {
    return java(MavenJars.KAFKA, "kafka.Kafka", settings);
  }

  @Override
  public boolean responds() {
    return log().contains("Kafka Server started");
  }
}
