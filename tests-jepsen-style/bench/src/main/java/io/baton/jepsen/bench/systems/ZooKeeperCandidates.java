package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.Candidates;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;

/** Curator's leader latches, all in one session. */
public final class ZooKeeperCandidates implements Candidates {
  private final CuratorFramework client;
  private final List<LeaderLatch> latches = new ArrayList<>();

  public ZooKeeperCandidates(Candidacy candidacy, Listener listener) throws Exception {
    int timeout = candidacy.ttlMillis();
    client =
        CuratorFrameworkFactory.newClient(
            String.join(",", candidacy.addresses()), timeout, timeout, new RetryForever(100));
    client.start();
    for (String name : candidacy.names()) {
      LeaderLatch latch = new LeaderLatch(client, "/" + name);
      latch.addListener(
          new LeaderLatchListener() {
            @Override
            public void isLeader() {
              listener.elected();
            }

            @Override
            public void notLeader() {
              listener.lost();
            }
          });
      latch.start();
      latches.add(latch);
    }
  }

  @Override
  public void awaitRegistered() throws InterruptedException {
    for (LeaderLatch latch : latches) {
      Await.until("a latch's node", Duration.ofMinutes(2), () -> latch.getOurPath() != null);
    }
  }

  /** A latch deletes its node in the background, so a last request waits for all of them. */
  @Override
  public void resign() throws Exception {
    for (LeaderLatch latch : latches) {
      latch.close();
    }
    var _ = client.checkExists().forPath("/");
  }
}
