package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the options that restore the behavior of version 0.1.0, against real coordinators. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
final class FirstReleaseOptionsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void theStatusPageCanBeDisabledAndGrpcHealthCanReportOnlyStartup() throws Exception {
    try (LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(2))) {
      cluster.configure(0, List.of("--node.status-page=false", "--node.grpc-health=startup"));
      cluster.start(0);
      await().atMost(TIMEOUT).until(() -> cluster.countInLog(0, "waiting for") > 0);
      assertThat(health(cluster))
          .as("before the bootstrap")
          .containsOnly(ServingStatus.NOT_SERVING);

      cluster.start(1);
      cluster.awaitServing(0, TIMEOUT);
      cluster.awaitServing(1, TIMEOUT);
      assertThat(status(cluster, 0, "/ui/")).isEqualTo(404);
      assertThat(status(cluster, 0, "/ui/api/stream")).isEqualTo(404);
      assertThat(status(cluster, 1, "/ui/")).isEqualTo(200);

      cluster.kill9(1);
      await().atMost(TIMEOUT).until(() -> status(cluster, 0, "/ready") == 503);
      assertThat(health(cluster)).as("without a quorum").containsOnly(ServingStatus.SERVING);
    }
  }

  private static List<ServingStatus> health(LocalCluster cluster) {
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget(cluster.apiAddress(0))
            .proxyDetector(target -> null)
            .usePlaintext()
            .build();
    try {
      return Stream.of("", AdminServiceGrpc.SERVICE_NAME)
          .map(service -> HealthCheckRequest.newBuilder().setService(service).build())
          .map(
              request ->
                  HealthGrpc.newBlockingStub(channel).withWaitForReady().check(request).getStatus())
          .toList();
    } finally {
      channel.shutdownNow();
    }
  }

  private static int status(LocalCluster cluster, int node, String path) throws IOException {
    URI uri = URI.create("http://" + cluster.httpAddress(node) + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }
}
