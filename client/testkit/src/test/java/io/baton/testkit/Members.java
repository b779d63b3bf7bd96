package io.baton.testkit;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.coordinator.state.model.Member;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** Runs and observes the members of a test's group. */
final class Members {
  static final String GROUP = "orders";

  private Members() {}

  /** Runs the task whenever the agent is active, until the agent is closed. */
  static Agent runWhileActive(Agent agent, ActiveTask task) {
    Thread thread =
        new Thread(() -> {
          try {
            agent.group().runWhileActive(task);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    thread.setDaemon(true);
    thread.start();
    await(
        () -> thread.getState() != Thread.State.RUNNABLE || agent.group().peekLease().isPresent());
    return agent;
  }

  /** Returns the readiness and its reason, as the coordinator has them. */
  static String state(TestCluster cluster, String id) {
    Member member = cluster.coordinator().read(state -> state.group(GROUP).member(id));
    return member.readiness() + " " + member.readinessDetail();
  }

  static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofSeconds(30))
        .until(condition);
  }
}
