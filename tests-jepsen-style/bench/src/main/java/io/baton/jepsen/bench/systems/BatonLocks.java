package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.LockService;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Baton's locks, with one agent per client. It uses only what the last release's agent has too. */
public final class BatonLocks implements LockService {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents;

  /** Starts the agents. The group must exist. */
  public BatonLocks(List<String> endpoints, String group, int clients) {
    agents =
        IntStream.range(0, clients)
            .mapToObj(i ->
                Agent.builder()
                    .endpoints(endpoints.toArray(String[]::new))
                    .group(group)
                    .member("m" + i)
                    .runtime(runtime)
                    .start())
            .toList();
  }

  @Override
  public AutoCloseable lock(int client, String name) throws InterruptedException {
    return agents
        .get(client)
        .group()
        .locks()
        .acquire(LockRequest.of(name).waitTimeout(TIMEOUT))
        .orElseThrow();
  }

  @Override
  public void close() {
    runtime.close();
  }
}
