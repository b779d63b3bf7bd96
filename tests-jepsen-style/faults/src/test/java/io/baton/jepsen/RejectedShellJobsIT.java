package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that {@code baton once} and {@code baton lock} do not mistake a rejection for an outage.
 */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Timeout(600)
final class RejectedShellJobsIT {
  private static LocalCluster cluster;
  private static OperatorShell admin;

  @BeforeAll
  static void startCoordinator() throws InterruptedException {
    cluster =
        LocalCluster.prepared(
            ClusterPlan.of(1)
                .withJvmOptions("-Xmx256m", "-Xshare:auto")
                .withFlags("--limits.jobs-per-account=1", "--limits.sessions-per-account=1"));
    admin = OperatorShell.of(cluster).with(Credentials.VARIABLE, "admin");
    admin.run(
        """
        baton certs init
        baton certs issue expired --valid 1s
        baton certs issue coordinator-n1 --host 127.0.0.1
        for name in admin jobs locks; do baton certs issue $name; done
        """);
    cluster.configure(
        0, OperatorShell.tlsFlags(cluster.directory().resolve("coordinator-n1"), "require"));
    System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("admin").toString());
    try {
      cluster.reconnect();
    } finally {
      System.clearProperty(Credentials.PROPERTY);
    }
    cluster.startAll();
    cluster.awaitServing();
    for (String line :
        List.of(
            "group create batch --ttl 30s",
            "access grant jobs agent --groups batch --members '*'",
            "access grant locks agent --groups batch --members '*'")) {
      admin.run("baton " + line + " --timeout 1m");
    }
  }

  @AfterAll
  static void stopCoordinator() {
    cluster.close();
  }

  @Test
  void anExpiredCertificateExitsWith8() throws InterruptedException {
    assertThat(as("expired", "lock batch x -- true")).endsWith("exit 8\n");
    assertThat(as("expired", "once batch x --every 366d -- true")).endsWith("exit 8\n");
  }

  @Test
  void aJobAboveTheQuotaFailsAndNamesTheKey() throws InterruptedException {
    assertThat(as("jobs", "once batch first --every 366d -- true")).endsWith("exit 0\n");
    assertThat(as("jobs", "once batch second --every 366d -- true"))
        .contains("limits.jobs-per-account")
        .endsWith("exit 1\n");
  }

  @Test
  void aSessionAboveTheQuotaFailsAndNamesTheKey() throws InterruptedException {
    assertThat(as("locks", "lock batch outer -- baton lock batch inner --no-wait -- true"))
        .contains("limits.sessions-per-account")
        .endsWith("exit 1\n");
  }

  /** Returns the output, followed by the exit code, which is 124 if the command kept waiting. */
  private static String as(String account, String line) throws InterruptedException {
    return admin
        .with(Credentials.VARIABLE, account)
        .run("set +e; timeout 120 baton " + line + "; echo exit $?");
  }
}
