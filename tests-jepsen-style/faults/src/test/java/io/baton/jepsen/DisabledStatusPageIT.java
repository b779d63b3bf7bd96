package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code node.status-page} with real coordinators. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class DisabledStatusPageIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void onlyTheCoordinatorThatDisablesTheStatusPageLacksIt() throws Exception {
    try (LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(2))) {
      cluster.configure(0, List.of("--node.status-page=false"));
      cluster.start(0);
      cluster.start(1);
      cluster.awaitServing(0, TIMEOUT);
      cluster.awaitServing(1, TIMEOUT);
      assertThat(status(cluster, 0, "/ui/")).isEqualTo(404);
      assertThat(status(cluster, 0, "/ui/api/stream")).isEqualTo(404);
      assertThat(status(cluster, 1, "/ui/")).isEqualTo(200);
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
