package io.baton.jepsen.members;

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
import io.baton.proto.v1.GroupSpec;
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
import java.util.stream.IntStream;

/** The stated capacity: 10,000 groups of two, on a cluster with the launcher's JVM options. */
final class ManyRoles {
  static final int ROLES = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> GROUPS =
      IntStream.range(0, ROLES).mapToObj(i -> "tenant-" + i).toList();

  private final Map<String, String> working = new ConcurrentHashMap<>();
  final Set<String> overlaps = ConcurrentHashMap.newKeySet();
  final Set<Cause> stopCauses = ConcurrentHashMap.newKeySet();

  final LocalCluster cluster;
  final Agent first;

  /** Starts the cluster, and the agents {@code first} and {@code second}. The first is active. */
  ManyRoles(Testbed testbed) throws Exception {
    cluster = testbed.startCluster(ClusterPlan.of(3).withJvmOptions());
    createGroups(cluster);
    first = testbed.closeAfterwards(joinAll(cluster, "first"));
    awaitAllWorkAt("first");
    Agent second = testbed.closeAfterwards(joinAll(cluster, "second"));
    await()
        .atMost(TIMEOUT)
        .until(() ->
            GROUPS.stream().noneMatch(group -> second.group(group).activeMembers().isEmpty()));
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
            .host(member)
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

  void awaitAllWorkAt(String member) {
    await()
        .atMost(TIMEOUT)
        .until(() -> working.values().stream().filter(member::equals).count(), n -> n == ROLES);
  }
}
