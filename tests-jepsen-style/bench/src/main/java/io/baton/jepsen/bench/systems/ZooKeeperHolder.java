package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.uptime.Holder;
import java.util.UUID;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Curator's leader latch, which by default gives up its role while its connection is suspended. */
final class ZooKeeperHolder implements Holder {
  private final CuratorFramework client;
  private final LeaderLatch latch;

  ZooKeeperHolder(String addresses, int ttlMillis) {
    client =
        CuratorFrameworkFactory.newClient(addresses, ttlMillis, ttlMillis, new RetryForever(100));
    client.start();
    latch = new LeaderLatch(client, "/e-" + UUID.randomUUID());
    try {
      latch.start();
    } catch (Exception e) {
      client.close();
      throw new IllegalStateException("cannot start a leader latch", e);
    }
  }

  @Override
  public long term() {
    return latch.hasLeadership() ? 1 : 0;
  }

  @Override
  public void close() {
    client.close();
  }
}
