package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fills the disk of a coordinator. It must either keep serving, or exit with an explanation and
 * start again when there is space. The others continue, and no acknowledged change is lost.
 */
@Tag(Area.COORDINATORS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class FullDiskIT {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  @BeforeAll
  static void startCluster(Testbed testbed) throws Exception {
    List.of("n1", "n2", "n3").forEach(id -> testbed.machine(id).withSmallDisk(160));
    testbed.startCluster(
        ClusterPlan.of(3)
            .withFlags(
                "--advanced.disk-watermark=48MB",
                "--advanced.disk-floor=24MB",
                "--advanced.segment-size=1MB"));
  }

  @Test
  @Tag(Tier.SOAK)
  void theClusterSurvivesTheLeadersDiskFillingUp(Testbed testbed) throws Exception {
    aFullDiskLosesNoAcknowledgedChange(true, true, testbed);
  }

  @Tag(Tier.SOAK)
  @ParameterizedTest(name = "leader: {0}, gradually: {1}")
  @CsvSource({"false, true", "false, false", "true, true", "true, false"})
  void aFullDiskLosesNoAcknowledgedChange(boolean leader, boolean gradually, Testbed testbed)
      throws Exception {
    LocalCluster cluster = testbed.cluster();
    GroupWriter writer = new GroupWriter(testbed, Duration.ofMillis(10));
    try (writer) {
      writer.awaitMore(10);
      int node = (cluster.awaitLeader(TIMEOUT) + (leader ? 0 : 1)) % 3;
      Machine machine = testbed.machine(cluster.id(node));
      if (gradually) {
        machine.fillDisk(40 << 20); // between the floor and the watermark
        await()
            .atMost(TIMEOUT)
            .during(Duration.ofSeconds(2))
            .ignoreExceptions()
            .until(() -> serves(cluster, node));
      }

      machine.fillDisk(0);
      await()
          .atMost(TIMEOUT)
          .during(Duration.ofSeconds(8))
          .ignoreExceptions()
          .until(() -> !cluster.isRunning(node) || serves(cluster, node));
      cluster.awaitLeader(TIMEOUT);

      testbed.machines().heal();
      if (!cluster.isRunning(node)) {
        assertThat(cluster.status(node).orElseThrow()).isNotZero();
        assertThat(Files.readAllLines(cluster.log(node))).last().asString().startsWith("baton: ");
        cluster.start(node);
      }
      cluster.awaitServing(node, TIMEOUT);
      writer.awaitMore(1);
    }
    Coordinators.assertSameStateWith(testbed, writer.acknowledged());
  }

  /** Returns whether the coordinator is healthy, and serves linearizable reads if it leads. */
  private static boolean serves(LocalCluster cluster, int node)
      throws IOException, InterruptedException {
    HttpRequest health =
        HttpRequest.newBuilder(URI.create("http://" + cluster.httpAddress(node) + "/health"))
            .timeout(Duration.ofSeconds(3))
            .build();
    String leader =
        cluster
            .admin(node, Duration.ofSeconds(3))
            .getStatus(GetStatusRequest.newBuilder().setLocal(true).build())
            .getLeaderId();
    return HTTP.send(health, HttpResponse.BodyHandlers.discarding()).statusCode() == 200
        && (!leader.equals(cluster.id(node)) || cluster.confirmsLeadership(node));
  }
}
