package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.LockService;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Baton's locks, with three coordinators and one agent per client. */
public final class BatonLocks implements LockService {
  private static final int TTL_MILLIS = 30_000;

  private final BatonNodes nodes;
  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents;

  public BatonLocks(Path home, int clients) throws InterruptedException {
    nodes = new BatonNodes("Baton", home);
    nodes.start();
    nodes.cluster().awaitServing();
    String group = nodes.group(TTL_MILLIS);
    agents =
        IntStream.range(0, clients)
            .mapToObj(i -> nodes.agent(group, "m" + i, runtime, any -> {}))
            .toList();
  }

  @Override
  public Optional<AutoCloseable> tryLock(int client, String name) {
    return agents.get(client).group().locks().tryLock(name).map(AutoCloseable.class::cast);
  }

  @Override
  public void close() {
    runtime.close();
    nodes.close();
  }
}
