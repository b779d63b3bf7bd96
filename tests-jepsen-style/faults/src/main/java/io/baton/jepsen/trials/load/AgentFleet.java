package io.baton.jepsen.trials.load;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.runtime.AgentRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs many agents in this process, with shared threads and connections. Not thread-safe. */
public final class AgentFleet implements AutoCloseable {
  private static final int BATCH_SIZE = 20;
  private static final long BATCH_PAUSE_MILLIS = 50;

  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents = new ArrayList<>();

  /** Starts agents with the ids m0, m1, and so on, and assigns them to the groups round-robin. */
  public void start(int count, List<String> groups, List<String> endpoints, FleetListener listener)
      throws InterruptedException {
    for (int i = 0; i < count; i++) {
      agents.add(
          Agent.builder()
              .endpoints(endpoints.toArray(new String[0]))
              .group(groups.get(i % groups.size()))
              .member("m" + i)
              .listener(listener)
              .readiness(Readiness.READY)
              .closeTimeout(Duration.ofSeconds(5))
              .runtime(runtime)
              .start());
      if (i % BATCH_SIZE == 0) {
        TimeUnit.MILLISECONDS.sleep(BATCH_PAUSE_MILLIS);
      }
    }
  }

  public int size() {
    return agents.size();
  }

  /** Returns the number of agents that are connected to the cluster. */
  public int connected() {
    return (int) agents.stream().filter(Agent::isConnected).count();
  }

  /** Returns the number of active agents. */
  public int active() {
    return (int)
        agents.stream().filter(a -> a.lease(a.groups().iterator().next()).isPresent()).count();
  }

  /** Returns the first few distinct problems that the agents report. */
  public List<String> problems() {
    return agents.stream().flatMap(a -> a.problem().stream()).distinct().limit(5).toList();
  }

  /** Returns the number of agent threads in this process. */
  public static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("baton-"))
        .count();
  }

  @Override
  public void close() {
    agents.parallelStream().forEach(Agent::close);
    runtime.close();
  }
}
