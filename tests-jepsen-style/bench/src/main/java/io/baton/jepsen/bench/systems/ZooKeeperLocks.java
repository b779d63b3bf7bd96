package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.LockService;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Curator's mutex, with one session per client. */
final class ZooKeeperLocks implements LockService {
  private static final int TIMEOUT_MILLIS = 30_000;

  private final List<CuratorFramework> sessions = new ArrayList<>();

  ZooKeeperLocks(ZooKeeperNodes nodes, int clients) throws InterruptedException {
    int leader = nodes.leader();
    for (int i = 0; i < clients; i++) {
      // Every client connects to the leader, as a Baton agent does.
      CuratorFramework session =
          CuratorFrameworkFactory.builder()
              .connectString(nodes.address(leader))
              .ensembleTracker(false)
              .sessionTimeoutMs(TIMEOUT_MILLIS)
              .retryPolicy(new RetryForever(100))
              .build();
      session.start();
      sessions.add(session);
    }
  }

  @Override
  public AutoCloseable lock(int client, String name) throws Exception {
    InterProcessMutex mutex = new InterProcessMutex(sessions.get(client), "/locks/" + name);
    mutex.acquire();
    return mutex::release;
  }

  @Override
  public void close() {
    sessions.parallelStream().forEach(CuratorFramework::close);
  }
}
