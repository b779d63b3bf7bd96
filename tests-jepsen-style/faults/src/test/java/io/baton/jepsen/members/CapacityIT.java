package io.baton.jepsen.members;

import static io.baton.proto.v1.Cause.CAUSE_SESSION_EXPIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The defaults carry 10,000 groups and 10,000 members, also while they are monitored. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Isolated
@Timeout(1_800)
@WithTestbed
final class CapacityIT {
  private static final int DRAINS = 10;
  private static final int MEMBERS = 10_000;
  private static final int WATCHED_TTLS = 5;

  @Test
  void tenDrainsBackAndForthCauseNoElectionAndNoExpiry(Testbed testbed) throws Exception {
    ManyRoles roles = new ManyRoles(testbed);
    long term = term(roles.cluster);

    for (int i = 0; i < DRAINS; i++) {
      DrainRequest host =
          DrainRequest.newBuilder().setHost(i % 2 == 0 ? "first" : "second").build();
      long start = System.nanoTime();
      var unusedDrain =
          testbed.operator().drain(host.toBuilder().setParallel(ManyRoles.ROLES).build());
      roles.awaitAllWorkAt(i % 2 == 0 ? "second" : "first");
      System.out.printf("drain %d took %s%n", i + 1, Duration.ofNanos(System.nanoTime() - start));
      var _ = testbed.operator().undrain(host);
      scrapeMetrics(roles.cluster);
      testbed.shell().awaitStatusOk();
    }

    assertThat(roles.overlaps).isEmpty();
    assertThat(roles.stopCauses).containsExactly(Cause.REVOKED);
    assertThat(term(roles.cluster)).as("the Raft term").isEqualTo(term);
    assertThat(testbed.admin().events(0))
        .isNotEmpty()
        .noneMatch(event -> event.getCause() == CAUSE_SESSION_EXPIRED);
  }

  @Test
  void tenThousandMembersWithASessionEachKeepTheirRoles(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions());
    AgentFleet fleet = AgentFleet.start(testbed, MEMBERS, Duration.ofSeconds(10));
    long term = term(cluster);

    for (int i = 1; i <= WATCHED_TTLS; i++) {
      fleet.assertRolesUnchanged("TTL " + i);
      scrapeMetrics(cluster);
    }

    testbed.shell().awaitStatusOk();
    assertThat(testbed.operator().status().getSessions()).isEqualTo(MEMBERS);
    assertThat(term(cluster)).as("the Raft term").isEqualTo(term);
  }

  private static long term(LocalCluster cluster) throws InterruptedException {
    Duration timeout = Duration.ofMinutes(1);
    return cluster
        .admin(cluster.awaitLeader(timeout), timeout)
        .getStatus(GetStatusRequest.newBuilder().setWithoutGroups(true).build())
        .getTerm();
  }

  private static void scrapeMetrics(LocalCluster cluster) throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    for (int i = 0; i < cluster.size(); i++) {
      URI metrics = URI.create("http://" + cluster.httpAddress(i) + "/metrics");
      HttpResponse<String> response =
          client.send(
              HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).isEqualTo(200);
    }
  }
}
