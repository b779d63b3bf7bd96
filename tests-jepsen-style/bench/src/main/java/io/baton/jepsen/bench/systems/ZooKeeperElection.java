package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.ElectionPair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;

/** Two Curator leader latches. A handover closes the latch that is the leader. */
final class ZooKeeperElection implements ElectionPair {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final String path = "/role-" + UUID.randomUUID();
  private final BlockingQueue<Long> promotions = new LinkedBlockingQueue<>();
  private Latch active;
  private Latch waiting;

  private final class Latch {
    private final CuratorFramework client;
    private LeaderLatch latch;

    Latch(String address) {
      client =
          CuratorFrameworkFactory.newClient(
              address, TIMEOUT_MILLIS, TIMEOUT_MILLIS, new RetryForever(100));
      client.start();
      latch = enter();
    }

    LeaderLatch enter() {
      LeaderLatch entered = new LeaderLatch(client, path);
      entered.addListener(
          new LeaderLatchListener() {
            @Override
            public void isLeader() {
              promotions.add(System.nanoTime());
            }

            @Override
            public void notLeader() {}
          });
      try {
        entered.start();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
      return entered;
    }

    void leave() {
      try {
        latch.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  ZooKeeperElection(ZooKeeperNodes nodes) throws InterruptedException {
    active = new Latch(nodes.address(0));
    var _ = promotions.take();
    waiting = new Latch(nodes.address(1));
  }

  @Override
  public long handOver() throws InterruptedException {
    long requestedNanos = System.nanoTime();
    active.leave();
    long nanos = promotions.take() - requestedNanos;
    Latch before = active;
    active = waiting;
    waiting = before;
    waiting.latch = waiting.enter();
    return nanos;
  }

  @Override
  public void close() {
    active.client.close();
    waiting.client.close();
  }
}
