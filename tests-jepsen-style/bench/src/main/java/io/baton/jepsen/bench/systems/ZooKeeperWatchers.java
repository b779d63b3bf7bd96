package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.EventArrivals;
import io.baton.jepsen.bench.WatcherSet;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/**
 * Persistent watches of one znode. Each has its own connection, and the connections are spread over
 * the servers. A notification does not carry the new value, and the read that would fetch it is not
 * measured.
 */
final class ZooKeeperWatchers implements WatcherSet {
  private final List<ZooKeeperSession> sessions = new ArrayList<>();
  private final String path;
  private volatile EventArrivals arrivals = new EventArrivals(0);
  private int changes;

  ZooKeeperWatchers(ZooKeeperNodes nodes, int watchers) {
    for (int i = 0; i < watchers; i++) {
      sessions.add(new ZooKeeperSession(nodes.address(i)));
    }
    path = ZooKeeperNodes.create(sessions.get(0).handle(), CreateMode.PERSISTENT);
    for (int i = 0; i < watchers; i++) {
      watch(i);
    }
  }

  private void watch(int watcher) {
    try {
      sessions
          .get(watcher)
          .handle()
          .addWatch(path, event -> arrivals.record(watcher), AddWatchMode.PERSISTENT);
    } catch (KeeperException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public List<Long> change() throws InterruptedException {
    arrivals = new EventArrivals(sessions.size());
    try {
      var _ = sessions.get(0).handle().setData(path, ZooKeeperNodes.value(++changes), -1);
    } catch (KeeperException e) {
      throw new IllegalStateException(e);
    }
    return arrivals.await();
  }

  @Override
  public void close() {
    ZooKeeperSession.closeAll(sessions);
  }
}
