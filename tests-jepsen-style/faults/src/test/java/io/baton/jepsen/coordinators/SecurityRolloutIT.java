package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.members.AgentFleet;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.HelloRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Follows the manual to enable TLS and access control on a cluster under load, and then rotates the
 * CA. The 200 agents are never restarted.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Isolated // 200 TLS handshakes with a new leader must fit into one TTL
@WithTestbed
final class SecurityRolloutIT {
  private static final String PAGE = "operations/security.md";
  private static final Duration WRITE_PAUSE = Duration.ofMillis(100);

  @Test
  void securingAClusterAndRotatingItsCaChangesNoRole(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(3);
    OperatorShell shell = testbed.shell();
    shell.run("mkdir fleet; touch fleet/insecure");
    MutualTls.authenticateAs(testbed, "fleet");
    AgentFleet fleet = AgentFleet.start(testbed, 200, Duration.ofSeconds(5));
    try (GroupWriter writer = new GroupWriter(testbed, WRITE_PAUSE)) {
      shell.run(
          Manual.commands(PAGE, "Setting up mTLS").replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1"));
      restartAll(cluster, "accept");
      fleet.assertRolesUnchanged("accepting TLS");
      writer.assertNoFailure();
    }

    MutualTls.authenticateAs(testbed, "admin");
    OperatorShell admin = shell.with(Credentials.VARIABLE, "admin");
    try (GroupWriter writer = new GroupWriter(testbed, WRITE_PAUSE)) {
      admin.run("baton certs issue fleet");
      restartAll(cluster, "prefer");
      restartAll(cluster, "require");
      // This also waits for all members to reconnect, so that the proposed grants cover them.
      fleet.assertRolesUnchanged("requiring TLS");
      assertThat(admin.run("! baton status --check --timeout 1m")).contains("access propose");
      admin.run(Manual.commands(PAGE, "Enabling access control on an existing cluster"));
      admin.run(Manual.commands(PAGE, "Authorization (RBAC)"));
      admin.run(Manual.commands(PAGE, "Token authentication"));
      assertThatThrownBy(() -> shell.run("baton groups")).hasMessageContaining("failed");
      assertThatThrownBy(() -> shell.with(Credentials.VARIABLE, "dashboard").run("baton groups"))
          .hasMessageContaining("failed");
      fleet.assertRolesUnchanged("requiring TLS and authorization");

      admin.run(Manual.commands(PAGE, "Certificate rotation"));
      admin.run(
          "baton certs init --ca next; cp next/ca.crt next.crt; cat baton-ca/ca.crt >>next/ca.crt");
      rotate(cluster, admin, "cp next/ca.crt $name");
      rotate(cluster, admin, "baton certs issue $name --ca next");
      rotate(cluster, admin, "cp next.crt $name/ca.crt");
      fleet.assertRolesUnchanged("rotating the CA");
      writer.assertNoFailure();
    }

    // New connections succeed only if the agents have reloaded their credentials.
    cluster.reconnect();
    try (GroupWriter writer = new GroupWriter(testbed, WRITE_PAUSE)) {
      shell.run("cp next.crt web-1/ca.crt");
      assertThatThrownBy(() -> shell.with(Credentials.VARIABLE, "web-1").run("baton groups"))
          .hasMessageContaining("not a client certificate from a trusted CA");
      restartAll(cluster, "require");
      fleet.assertRolesUnchanged("renewing all connections");
      writer.assertNoFailure();
    }
  }

  /** Changes everyone's files, and waits until all coordinators have reloaded theirs. */
  private static void rotate(LocalCluster cluster, OperatorShell admin, String step)
      throws InterruptedException {
    IntFunction<Long> reloads = i -> cluster.countInLog(i, "credentials were renewed");
    List<Long> before = IntStream.range(0, 3).mapToObj(reloads).toList();
    admin.run(
        "for name in coordinator-n1 coordinator-n2 coordinator-n3 admin fleet; do "
            + step
            + "; done");
    await()
        .atMost(TIMEOUT)
        .until(() -> IntStream.range(0, 3).allMatch(i -> reloads.apply(i) > before.get(i)));
  }

  private static void restartAll(LocalCluster cluster, String mode) throws InterruptedException {
    for (int i = 0; i < cluster.size(); i++) {
      Path keys = cluster.directory().resolve("coordinator-" + cluster.id(i));
      cluster.configure(i, OperatorShell.tlsFlags(keys, mode));
      cluster.terminate(i);
      cluster.start(i);
      cluster.awaitServing();
      Coordinators.awaitRevision(
          cluster,
          i,
          cluster
              .admin(cluster.awaitLeader(TIMEOUT), TIMEOUT)
              .hello(HelloRequest.getDefaultInstance())
              .getRevision());
    }
  }
}
