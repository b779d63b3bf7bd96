package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.metrics.AgentMetrics;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that leaving a group frees everything that the agent has used for it. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Isolated
@Timeout(900)
final class JoinAndLeaveIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int WARM_UP = 500;
  private static final int TENANTS = 10_000;
  private static final int AT_ONCE = 50;

  /** Less than the name of each group, with an entry in a map, would take. */
  private static final long MAX_BYTES_PER_TENANT = 64;

  private static final Map<String, String> ELECTION = Map.of("ttl", "30s", "gather", "0s");
  private static final Map<String, String> SHARDS =
      Map.of("ttl", "30s", "gather", "0s", "mode", "sharded", "slots", "1");

  @Test
  void anAgentJoinsAndLeavesTenThousandGroupsAndKeepsItsRole() throws Exception {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(1));
        Agent agent =
            Agent.builder()
                .endpoints(cluster.harnessEndpoints().toArray(String[]::new))
                .group("home")
                .member("a")
                .createGroup(ELECTION)
                .readiness(Readiness.READY)
                .start()) {
      MeterRegistry registry = new SimpleMeterRegistry();
      new AgentMetrics(agent).bindTo(registry);
      Lease home = agent.group().awaitActive(TIMEOUT).orElseThrow();
      int meters = registry.getMeters().size();
      long threads = threads();
      visit(agent, 0, WARM_UP);
      await()
          .atMost(TIMEOUT)
          .until(() -> threads() <= threads); // idle threads exit within a minute
      long heap = heapBytes();

      visit(agent, WARM_UP, WARM_UP + TENANTS);

      assertThat(agent.group().lease()).contains(home);
      assertThat(agent.groups()).containsExactly("home");
      await().atMost(TIMEOUT).until(() -> threads() <= threads);
      assertThat(registry.getMeters()).hasSize(meters);
      long growth = heapBytes() - heap;
      System.out.printf(
          "threads: %d, then %d; heap growth: %d bytes%n", threads, threads(), growth);
      assertThat(growth).isLessThan(TENANTS * MAX_BYTES_PER_TENANT);
    }
  }

  /** Joins each tenant's group, uses its role, a lock and a subscription, and leaves it. */
  private static void visit(Agent agent, int from, int to) throws InterruptedException {
    for (int first = from; first < to; first += AT_ONCE) {
      List<GroupHandle> joined = new ArrayList<>();
      for (int tenant = first; tenant < first + AT_ONCE; tenant++) {
        joined.add(join(agent, tenant));
      }
      for (GroupHandle group : joined) {
        assertThat(group.awaitActive(TIMEOUT)).isPresent();
      }
      joined.get(0).locks().tryLock("export").orElseThrow().close();
      joined.stream()
          .map(group -> group.leaveAsync(TIMEOUT))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static GroupHandle join(Agent agent, int tenant) {
    GroupHandle group =
        agent.join(
            "tenant-" + tenant,
            settings -> {
              settings.readiness(Readiness.READY).check("disk", () -> {});
              if (tenant % 2 == 0) {
                settings.createGroup(ELECTION);
              } else {
                settings.createGroup(SHARDS).runPerSlot(lease -> new CountDownLatch(1).await());
              }
            });
    var _ = group.subscribe();
    return group;
  }

  private static long threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  /**
   * Some references are cleared only by a later collection, so this takes the lowest of several.
   */
  private static long heapBytes() {
    long lowest = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      System.gc();
      lowest = Math.min(lowest, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return lowest;
  }
}
