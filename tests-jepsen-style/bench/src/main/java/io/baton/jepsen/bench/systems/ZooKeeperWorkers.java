package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.uptime.Work;
import io.baton.jepsen.bench.uptime.Workers;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Candidates that await Curator's leader latch, and work while the latch has the leadership. */
record ZooKeeperWorkers(Candidacy candidacy) implements Workers {
  @Override
  public Worker start(Work work) {
    int timeout = candidacy.ttlMillis();
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(
            String.join(",", candidacy.addresses()), timeout, timeout, new RetryForever(100));
    client.start();
    LeaderLatch latch = new LeaderLatch(client, "/" + candidacy.names().get(0));
    Thread thread =
        work.startThread(() -> {
          latch.start();
          while (true) {
            latch.await();
            work.runWhile(latch::hasLeadership);
          }
        });
    return () -> {
      thread.interrupt();
      client.close();
    };
  }
}
