package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs 2,000 agents in 200 groups against three coordinators for a minute. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Isolated
@WithTestbed
final class ManyAgentsIT {
  private static final int AGENTS = 2_000;
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final int WATCHED_TTLS = 20;

  @Test
  void noSessionIsLostAndTheAgentsShareFewThreads(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions("-Xmx512m"));
    AgentFleet fleet = AgentFleet.start(testbed, AGENTS, TTL);
    long joined = testbed.operator().status().getRevision();
    // An agent that misses its Welcome opens a second session. The first expires without members.
    long settled =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> testbed.operator().status(), status -> status.getSessions() == AGENTS)
            .getRevision();

    for (int i = 1; i <= WATCHED_TTLS; i++) {
      fleet.assertRolesUnchanged("TTL " + i);
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> thread.getName().startsWith("baton-"))
          .hasSizeLessThanOrEqualTo(64);
    }

    IntStream.range(0, cluster.size())
        .forEach(i -> System.out.println(cluster.id(i) + ": " + ProcessUsage.of(cluster.pid(i))));
    assertThat(testbed.operator().status().getSessions()).isEqualTo(AGENTS);
    assertThat(testbed.admin().events(joined + 1))
        .extracting(Event::getType)
        .doesNotContain("MEMBER_GONE");
    assertThat(testbed.admin().events(settled + 1))
        .extracting(Event::getType)
        .doesNotContain("SESSION_ENDED");
  }
}
