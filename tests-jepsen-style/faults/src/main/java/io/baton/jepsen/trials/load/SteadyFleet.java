package io.baton.jepsen.trials.load;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A fleet of agents whose roles must not change. The agents form groups of ten, named web-0, web-1,
 * and so on.
 */
public final class SteadyFleet implements AutoCloseable {
  private static final int AGENTS_PER_GROUP = 10;
  private static final int TTL_MILLIS = 5_000;

  private final AgentFleet fleet = new AgentFleet();
  private final TrialLog log;
  private final FleetListener listener;
  private final Map<String, Long> epochs;

  /** Starts the agents, and blocks until each group has an active member. */
  public SteadyFleet(int agents, List<String> endpoints, TrialLog log) throws InterruptedException {
    this.log = log;
    this.listener = new FleetListener(log);
    List<String> groups =
        IntStream.range(0, agents / AGENTS_PER_GROUP).mapToObj(i -> "web-" + i).toList();
    try (AdminClient adminClient = new AdminClient(endpoints)) {
      groups.forEach(group -> adminClient.create(group, TTL_MILLIS));
    }
    fleet.start(agents, groups, endpoints, listener);
    Await.until(
        "an active member in each group",
        TrialCluster.TIMEOUT,
        () -> fleet.connected() == agents && listener.newestEpochs().size() == groups.size());
    this.epochs = listener.newestEpochs();
  }

  /**
   * Waits for one TTL, after which a lease that was not renewed would have expired, and then checks
   * that no role has changed.
   */
  public void checkRolesUnchanged(String step, WriteGapProbe writes) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(TTL_MILLIS);
    Await.until(
        "all agents to be connected",
        TrialCluster.TIMEOUT,
        () -> fleet.connected() == fleet.size());
    if (!listener.losses().isEmpty()
        || !listener.newestEpochs().equals(epochs)
        || fleet.active() != epochs.size()) {
      log.recordViolation(
          "%s: roles have changed: %s %s", step, listener.losses(), fleet.problems());
    }
    log.print(
        "%s: %d agents, %d active; the longest write took %d ms",
        step, fleet.size(), fleet.active(), writes.getAndResetLongestMillis());
  }

  @Override
  public void close() {
    fleet.close();
  }
}
