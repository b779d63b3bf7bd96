package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Console;
import io.baton.jepsen.cluster.Directories;
import io.baton.jepsen.cluster.Placement;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Baton with mutual TLS on every connection, through the loads only. Meanwhile this process has
 * credentials.
 */
final class BatonWithTls {
  static final String NAME = "Baton with TLS";

  private BatonWithTls() {}

  static void run(Course course, Path home) throws InterruptedException {
    Path keys = Directories.temporary("baton-keys.");
    new Console(home, keys, Map.of())
        .type(
            "baton certs init; baton certs issue coordinator-any --host 127.0.0.1; baton certs issue client");
    System.setProperty(Credentials.PROPERTY, keys.resolve("client").toString());
    List<String> flags = Console.tlsFlags(keys.resolve("coordinator-any"), "require");
    try (Contender nodes =
        new BatonNodes(
            NAME, new ClusterPlan(3, home, flags, BatonNodes.options(), Placement.LOOPBACK))) {
      course.runLoads(nodes);
    } finally {
      System.clearProperty(Credentials.PROPERTY);
      Directories.delete(keys);
    }
  }
}
