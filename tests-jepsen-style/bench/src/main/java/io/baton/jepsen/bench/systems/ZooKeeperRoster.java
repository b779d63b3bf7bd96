package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.membership.Roster;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;

/**
 * Curator's {@link GroupMember}. It has no listener, so a subscriber that is no member is the cache
 * that it uses inside. The members of one client share its session.
 */
final class ZooKeeperRoster implements Roster {
  private static final byte[] PAYLOAD = ADDRESS.getBytes(StandardCharsets.UTF_8);

  private final ZooKeeperNodes nodes;
  private final String path = "/group-" + UUID.randomUUID();
  private final List<CuratorFramework> clients = new ArrayList<>();

  ZooKeeperRoster(ZooKeeperNodes nodes, int clientCount) throws Exception {
    this.nodes = nodes;
    for (int i = 0; i < clientCount; i++) {
      CuratorFramework client =
          CuratorFrameworkFactory.builder()
              .connectString(nodes.address(i))
              .ensembleTracker(false)
              .sessionTimeoutMs(TTL_MILLIS)
              .retryPolicy(new RetryForever(100))
              .build();
      client.start();
      client.blockUntilConnected();
      clients.add(client);
    }
    clients.get(0).create().forPath(path);
  }

  @Override
  public void subscribe(int number, Subscriber subscriber) throws InterruptedException {
    CountDownLatch loaded = new CountDownLatch(1);
    CuratorCache cache = CuratorCache.build(clients.get(number % clients.size()), path);
    cache
        .listenable()
        .addListener(
            CuratorCacheListener.builder()
                .forCreates(node -> report(node, subscriber::joined))
                .forDeletes(node -> report(node, subscriber::left))
                .forInitialized(loaded::countDown)
                .build());
    cache.start();
    loaded.await();
  }

  private void report(ChildData node, Consumer<String> receiver) {
    if (!node.getPath().equals(path)) {
      receiver.accept(ZKPaths.getNodeFromPath(node.getPath()));
    }
  }

  @Override
  public AutoCloseable join(String member) throws Exception {
    CuratorFramework client = clients.get(0);
    String node = ZKPaths.makePath(path, member);
    client.create().withMode(CreateMode.EPHEMERAL).forPath(node, PAYLOAD);
    return () -> client.delete().forPath(node);
  }

  @Override
  public IntSupplier startSubscribingMember(int number) {
    GroupMember member =
        new GroupMember(clients.get(number % clients.size()), path, "m" + number, PAYLOAD);
    member.start();
    return () -> member.getCurrentMembers().size();
  }

  @Override
  public SessionSet createMembers(int count) {
    return new ZooKeeperSessions(nodes, path, count, TTL_MILLIS);
  }

  @Override
  public void close() {
    clients.parallelStream().forEach(CuratorFramework::close);
  }
}
