package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.LockService;
import java.util.List;
import java.util.stream.IntStream;

/** Baton's locks, with one agent per client. */
final class BatonLocks implements LockService {
  private static final int TTL_MILLIS = 30_000;

  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents;

  BatonLocks(BatonNodes nodes, int clients) throws InterruptedException {
    String group = nodes.group(TTL_MILLIS);
    agents =
        IntStream.range(0, clients)
            .mapToObj(i -> nodes.agent(group, "m" + i, runtime, any -> {}))
            .toList();
  }

  @Override
  public AutoCloseable lock(int client, String name) throws InterruptedException {
    return agents
        .get(client)
        .group()
        .locks()
        .acquire(LockRequest.of(name).waitTimeout(BatonNodes.TIMEOUT))
        .orElseThrow();
  }

  @Override
  public void close() {
    runtime.close();
  }
}
