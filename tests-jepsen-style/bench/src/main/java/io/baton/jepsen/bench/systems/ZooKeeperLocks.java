package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.LockService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Curator's mutex on three ZooKeeper servers, with one session per client. */
public final class ZooKeeperLocks implements LockService {
  private static final int TIMEOUT_MILLIS = 30_000;

  private final ZooKeeperNodes nodes = new ZooKeeperNodes();
  private final List<CuratorFramework> sessions = new ArrayList<>();

  public ZooKeeperLocks(int clients) throws InterruptedException {
    nodes.start();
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
  public Optional<AutoCloseable> tryLock(int client, String name) throws Exception {
    InterProcessMutex mutex = new InterProcessMutex(sessions.get(client), "/locks/" + name);
    return mutex.acquire(0, TimeUnit.SECONDS) ? Optional.of(mutex::release) : Optional.empty();
  }

  @Override
  public void close() {
    sessions.parallelStream().forEach(CuratorFramework::close);
    nodes.close();
  }
}
