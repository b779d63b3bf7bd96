package io.baton.jepsen.members;

import static io.baton.proto.v1.Cause.CAUSE_LEFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Closes an agent with so many roles that the leader needs about a TTL for its reports. */
@Tag(Tier.GATE)
@Tag(Area.MEMBERS)
@Isolated
@Timeout(900)
@WithTestbed
final class ManyRolesIT {
  private static final int ROLES = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> GROUPS =
      IntStream.range(0, ROLES).mapToObj(i -> "tenant-" + i).toList();

  private final Map<String, String> working = new ConcurrentHashMap<>();
  private final Set<String> overlaps = ConcurrentHashMap.newKeySet();
  private final Set<Cause> stopCauses = ConcurrentHashMap.newKeySet();

  @Test
  void closingAnAgentMovesAllOfItsRolesAsPlannedHandovers(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions());
    createGroups(cluster);
    Agent first = testbed.closeAfterwards(joinAll(cluster, "first"));
    awaitAllWorkAt("first");
    Agent second = testbed.closeAfterwards(joinAll(cluster, "second"));
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                GROUPS.stream().noneMatch(group -> second.group(group).activeMembers().isEmpty()));

    long start = System.nanoTime();
    first.close();
    Duration closing = Duration.ofNanos(System.nanoTime() - start);
    awaitAllWorkAt("second");

    System.out.printf(
        "close() took %s, and all roles had moved after %s%n",
        closing, Duration.ofNanos(System.nanoTime() - start));
    assertThat(overlaps).isEmpty();
    assertThat(stopCauses).containsExactly(Cause.CLOSING);
    assertThat(
            testbed.admin().events(0).stream()
                .filter(event -> event.getType().equals("LEASE_GRANTED"))
                .filter(event -> event.getMember().equals("second"))
                .collect(Collectors.groupingBy(Event::getCause, Collectors.counting())))
        .as("the causes of the moves in the history")
        .isEqualTo(Map.of(CAUSE_LEFT, (long) ROLES));
  }

  private static void createGroups(LocalCluster cluster) throws Exception {
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(10_000).setGatherMillis(0).build();
    Queue<String> missing = new ConcurrentLinkedQueue<>(GROUPS);
    Callable<Void> creator =
        () -> {
          try (AdminClient admin = new AdminClient(cluster.harnessEndpoints())) {
            for (String group = missing.poll(); group != null; group = missing.poll()) {
              admin.create(group, spec);
            }
          }
          return null;
        };
    ExecutorService callers = Executors.newCachedThreadPool();
    try {
      for (Future<Void> call : callers.invokeAll(Collections.nCopies(64, creator))) {
        call.get();
      }
    } finally {
      callers.shutdownNow();
    }
  }

  private Agent joinAll(LocalCluster cluster, String member) {
    Agent agent =
        Agent.builder()
            .endpoints(String.join(",", cluster.harnessEndpoints()))
            .group(GROUPS.get(0))
            .member(member)
            .readiness(Readiness.READY)
            .listener(work(GROUPS.get(0), member))
            .start();
    for (String group : GROUPS.subList(1, ROLES)) {
      agent.join(
          group,
          settings ->
              settings.member(member).readiness(Readiness.READY).listener(work(group, member)));
    }
    return agent;
  }

  private RoleListener work(String group, String member) {
    return new RoleListener() {
      @Override
      public void onActive(Lease lease) {
        if (working.put(group, member) != null) {
          overlaps.add(group);
        }
      }

      @Override
      public void onPassive(Cause cause) {
        stopCauses.add(cause);
        working.remove(group, member);
      }
    };
  }

  private void awaitAllWorkAt(String member) {
    await()
        .atMost(TIMEOUT)
        .until(() -> working.values().stream().filter(member::equals).count(), n -> n == ROLES);
  }
}
