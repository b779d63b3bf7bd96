package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.BenchmarkSequence;
import io.baton.jepsen.bench.SystemUnderTest;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CoordinatorPlacement;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs only the client workloads against Baton with mutual TLS on every connection. The credentials
 * of this process are set for the duration of the run.
 */
public final class BatonWithTls {
  public static final String NAME = "Baton with TLS";

  private BatonWithTls() {}

  public static void run(BenchmarkSequence sequence, Path home) throws InterruptedException {
    Path keys = TemporaryDirectories.create("baton-keys.");
    new OperatorShell(home, keys, Map.of())
        .run(
            "baton certs init; baton certs issue coordinator-any --host 127.0.0.1; baton certs"
                + " issue admin");
    System.setProperty(Credentials.PROPERTY, keys.resolve("admin").toString());
    List<String> flags = OperatorShell.tlsFlags(keys.resolve("coordinator-any"), "require");
    try (SystemUnderTest nodes =
        new BatonNodes(
            NAME,
            new ClusterPlan(3, home, flags, BatonNodes.options(), CoordinatorPlacement.LOOPBACK))) {
      sequence.runLoads(nodes);
    } finally {
      System.clearProperty(Credentials.PROPERTY);
      TemporaryDirectories.delete(keys);
    }
  }
}
