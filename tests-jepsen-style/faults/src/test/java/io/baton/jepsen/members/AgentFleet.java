package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Many agents in this process, with shared threads and connections, whose roles must not change.
 * They form groups of ten, named web-0, web-1, and so on.
 */
public final class AgentFleet implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents = new ArrayList<>();
  private final Queue<String> callbacks = new ConcurrentLinkedQueue<>();
  private final Map<String, Long> epochs = new ConcurrentHashMap<>();
  private final Queue<String> staleGrants = new ConcurrentLinkedQueue<>();
  private final Duration ttl;

  private AgentFleet(Duration ttl) {
    this.ttl = ttl;
  }

  /** Starts the agents, and waits until each group has an active member. */
  public static AgentFleet start(Testbed testbed, int size, Duration ttl)
      throws InterruptedException {
    return start(testbed, size, size / 10, ttl);
  }

  /** Like {@link #start(Testbed, int, Duration)}, with that many groups, and thus holders. */
  public static AgentFleet start(Testbed testbed, int size, int groups, Duration ttl)
      throws InterruptedException {
    AgentFleet fleet = testbed.closeAfterwards(new AgentFleet(ttl));
    for (int i = 0; i < groups; i++) {
      testbed
          .operator()
          .groups()
          .create("web-" + i, GroupSpec.newBuilder().setTtlMillis(ttl.toMillis()).build());
    }
    for (int i = 0; i < size; i++) {
      fleet.agents.add(
          Agent.builder()
              .endpoints(String.join(",", testbed.cluster().harnessEndpoints()))
              .group("web-" + i % groups)
              .member("m" + i)
              .listener(fleet.new Listener())
              .readiness(Readiness.READY)
              .closeTimeout(Duration.ofSeconds(5))
              .runtime(fleet.runtime)
              .start());
      if (i % 20 == 0) {
        TimeUnit.MILLISECONDS.sleep(50); // Limits the rate of joins.
      }
    }
    await()
        .atMost(TIMEOUT)
        .during(Duration.ofSeconds(1))
        .until(
            () -> fleet.isConnected() && fleet.active() == groups && fleet.epochs.size() == groups);
    fleet.callbacks.clear();
    return fleet;
  }

  /** Watches for one TTL, after which a lease that was not renewed would have ended. */
  public void assertRolesUnchanged(String step) {
    await().atMost(TIMEOUT).during(ttl).until(() -> !callbacks.isEmpty() || isConnected());
    assertThat(callbacks).as("callbacks until %s", step).isEmpty();
    assertThat(staleGrants).as("grants whose epoch did not increase").isEmpty();
    assertThat(active()).as("active members after %s", step).isEqualTo(epochs.size());
  }

  private boolean isConnected() {
    return agents.stream().allMatch(Agent::isConnected);
  }

  private long active() {
    return agents.stream()
        .filter(agent -> agent.group(agent.groups().iterator().next()).lease().isPresent())
        .count();
  }

  private final class Listener implements RoleListener {
    @Override
    public void onActive(Lease lease) {
      String grant = lease.group() + " under epoch " + lease.epoch();
      Long before = epochs.put(lease.group(), lease.epoch());
      if (before != null && before >= lease.epoch()) {
        staleGrants.add(grant);
      }
      callbacks.add("onActive in " + grant);
    }

    @Override
    public void onPassive(Cause cause) {
      callbacks.add("onPassive because of " + cause);
    }
  }

  @Override
  public void close() {
    agents.parallelStream().forEach(Agent::close);
    runtime.close();
  }
}
