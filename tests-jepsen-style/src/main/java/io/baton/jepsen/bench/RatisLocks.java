package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Await;
import java.util.Optional;

/** The floor: one write to Ratis for a grant and one for its release, and nothing is decided. */
final class RatisLocks implements LockService {
  private final RatisNodes nodes = new RatisNodes();
  private final Clients clients;

  RatisLocks(int count) throws InterruptedException {
    nodes.start();
    Await.until("Ratis to take writes", BatonNodes.PATIENCE, nodes::takesWrites);
    clients = nodes.connect(count, BatonNodes.PATIENCE);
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
