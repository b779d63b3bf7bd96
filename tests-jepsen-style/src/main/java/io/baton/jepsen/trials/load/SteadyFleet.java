package io.baton.jepsen.trials.load;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.trials.RetryingAdminClient;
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
  private static final int A_GROUP = 10;
  private static final int TTL_MILLIS = 5_000;

  private final AgentFleet crowd = new AgentFleet();
  private final TrialLog transcript;
  private final FleetListener listener;
  private final Map<String, Long> epochs;

  /** Starts the agents, and blocks until each group has an active member. */
  public SteadyFleet(int agents, List<String> endpoints, TrialLog transcript)
      throws InterruptedException {
    this.transcript = transcript;
    this.listener = new FleetListener(transcript);
    List<String> groups = IntStream.range(0, agents / A_GROUP).mapToObj(i -> "web-" + i).toList();
    try (RetryingAdminClient commands = new RetryingAdminClient(endpoints)) {
      groups.forEach(group -> commands.create(group, TTL_MILLIS));
    }
    crowd.start(agents, groups, endpoints, listener);
    Await.until(
        "an active member in each group",
        TrialCluster.PATIENCE,
        () -> crowd.connected() == agents && listener.newestEpochs().size() == groups.size());
    this.epochs = listener.newestEpochs();
  }

  /**
   * Waits for one TTL, after which a lease that was not renewed would have expired, and then checks
   * that no role has changed.
   */
  public void judge(String after, WriteGapProbe writes) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(TTL_MILLIS);
    Await.until(
        "all agents to be connected",
        TrialCluster.PATIENCE,
        () -> crowd.connected() == crowd.size());
    if (!listener.losses().isEmpty()
        || !listener.newestEpochs().equals(epochs)
        || crowd.active() != epochs.size()) {
      transcript.broken(
          "%s: roles have changed: %s %s", after, listener.losses(), crowd.problems());
    }
    transcript.say(
        "%s: %d agents, %d active; the longest write took %d ms",
        after, crowd.size(), crowd.active(), writes.longestMillis());
  }

  @Override
  public void close() {
    crowd.close();
  }
}
