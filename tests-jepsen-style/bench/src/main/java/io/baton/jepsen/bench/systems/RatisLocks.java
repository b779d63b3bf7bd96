package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.LockService;

/**
 * The lower bound for the cost of a lock on Ratis: one write to acquire and one to release, without
 * any lock logic.
 */
final class RatisLocks implements LockService {
  private final LoadClients clients;

  RatisLocks(RatisNodes nodes, int count) throws InterruptedException {
    clients = nodes.connect(count, BatonNodes.TIMEOUT);
  }

  @Override
  public AutoCloseable lock(int client, String name) {
    clients.write(client).join();
    return () -> clients.write(client).join();
  }

  @Override
  public void close() {
    clients.close();
  }
}
