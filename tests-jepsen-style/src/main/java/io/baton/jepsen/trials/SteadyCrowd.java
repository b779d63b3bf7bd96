package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Agents in groups of ten, web-0, web-1, ..., none of whose roles is to change. */
final class SteadyCrowd implements AutoCloseable {
  private static final int A_GROUP = 10;
  private static final int TTL_MILLIS = 5_000;

  private final AgentCrowd crowd = new AgentCrowd();
  private final Transcript transcript;
  private final CrowdListener listener;
  private final Map<String, Long> epochs;

  /** Blocks until each group has its active. */
  SteadyCrowd(int agents, List<String> endpoints, Transcript transcript)
      throws InterruptedException {
    this.transcript = transcript;
    this.listener = new CrowdListener(transcript);
    List<String> groups = IntStream.range(0, agents / A_GROUP).mapToObj(i -> "web-" + i).toList();
    try (Commands commands = new Commands(endpoints)) {
      groups.forEach(group -> commands.create(group, TTL_MILLIS));
    }
    crowd.start(agents, groups, endpoints, listener);
    Await.until(
        "an active in each group",
        Stage.PATIENCE,
        () -> crowd.connected() == agents && listener.newestEpochs().size() == groups.size());
    this.epochs = listener.newestEpochs();
  }

  /** Lets a TTL pass, after which a lease that is not renewed would be gone, and judges. */
  void judge(String after, WriteGap writes) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(TTL_MILLIS);
    Await.until(
        "all agents to be connected", Stage.PATIENCE, () -> crowd.connected() == crowd.size());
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
