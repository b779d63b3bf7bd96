package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.EndpointRotation;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.ServerProcesses;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;

/**
 * Load clients for ZooKeeper, each with its own znode. The connections are spread over the servers,
 * as ZooKeeper's own clients do.
 */
final class ZooKeeperClients implements LoadClients {
  private final List<ZooKeeperSession> sessions;
  private final List<String> paths;
  private final AtomicLong value = new AtomicLong();
  private final EndpointRotation rotation;

  ZooKeeperClients(ZooKeeperNodes nodes, int count, Duration attemptTimeout) {
    rotation = new EndpointRotation(count, ServerProcesses.COUNT, client -> client, attemptTimeout);
    sessions =
        IntStream.range(0, ServerProcesses.COUNT)
            .mapToObj(i -> new ZooKeeperSession(nodes.address(i)))
            .toList();
    paths =
        IntStream.range(0, count)
            .mapToObj(i -> ZooKeeperNodes.create(handle(i), CreateMode.PERSISTENT))
            .toList();
  }

  private ZooKeeper handle(int client) {
    return sessions.get(client % sessions.size()).handle();
  }

  @Override
  public CompletableFuture<?> write(int client) {
    return rotation.send(client, node -> write(client, handle(node)));
  }

  private CompletableFuture<Object> write(int client, ZooKeeper handle) {
    CompletableFuture<Object> response = new CompletableFuture<>();
    handle.setData(
        paths.get(client),
        ZooKeeperNodes.value(value.incrementAndGet()),
        -1,
        (code, path, context, stat) -> ZooKeeperSession.complete(response, code, stat),
        null);
    return response;
  }

  @Override
  public CompletableFuture<?> read(int client) {
    return rotation.send(client, node -> read(client, handle(node)));
  }

  /** Reads after a sync on the same connection, because a read alone may be stale. */
  private CompletableFuture<Object> read(int client, ZooKeeper handle) {
    CompletableFuture<Object> response = new CompletableFuture<>();
    handle.sync(paths.get(client), (code, path, context) -> {}, null);
    handle.getData(
        paths.get(client),
        false,
        (code, path, context, data, stat) -> ZooKeeperSession.complete(response, code, data),
        null);
    return response;
  }

  @Override
  public void close() {
    ZooKeeperSession.closeAll(sessions);
  }
}
