package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.LockService;
import io.baton.jepsen.machine.Await;
import java.util.Optional;

/**
 * The lower bound for the cost of a lock on Ratis: one write to acquire and one to release, without
 * any lock logic.
 */
public final class RatisLocks implements LockService {
  private final RatisNodes nodes = new RatisNodes();
  private final LoadClients clients;

  public RatisLocks(int count) throws InterruptedException {
    nodes.start();
    Await.until("Ratis to accept writes", BatonNodes.TIMEOUT, nodes::acceptsWrites);
    clients = nodes.connect(count, BatonNodes.TIMEOUT);
  }

  @Override
  public Optional<AutoCloseable> tryLock(int client, String name) {
    clients.write(client).join();
    return Optional.of(() -> clients.write(client).join());
  }

  @Override
  public void close() {
    clients.close();
    nodes.close();
  }
}
