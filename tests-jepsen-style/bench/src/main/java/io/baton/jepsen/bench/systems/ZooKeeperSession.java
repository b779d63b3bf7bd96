package io.baton.jepsen.bench.systems;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A session that uses the standard ZooKeeper client. */
final class ZooKeeperSession implements AutoCloseable {
  /** The session timeout, equal to Baton's default TTL. */
  static final int TIMEOUT_MILLIS = 5_000;

  /**
   * The time to wait for the first connection attempt. The client waits up to a second before it
   * retries.
   */
  private static final int FIRST_ATTEMPT_MILLIS = 200;

  private static final int CLOSE_THREADS = 100;

  private final CountDownLatch connected = new CountDownLatch(1);
  private final ZooKeeper handle;
  private volatile boolean lost;

  ZooKeeperSession(String address) {
    try {
      handle =
          new ZooKeeper(
              address,
              TIMEOUT_MILLIS,
              event -> {
                if (event.getState() == KeeperState.SyncConnected) {
                  connected.countDown();
                }
                lost |= event.getState() == KeeperState.Expired;
              });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the client was notified that the session has expired. */
  boolean isLost() {
    return lost;
  }

  ZooKeeper handle() {
    return handle;
  }

  boolean connectsOnFirstAttempt() {
    try {
      return connected.await(FIRST_ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Creates an ephemeral znode. The client sends the request as soon as it is connected. */
  CompletableFuture<?> join() {
    CompletableFuture<String> joined = new CompletableFuture<>();
    handle.create(
        "/m-" + UUID.randomUUID(),
        ZooKeeperNodes.value(1),
        ZooDefs.Ids.OPEN_ACL_UNSAFE,
        CreateMode.EPHEMERAL,
        (code, path, context, name) -> complete(joined, code, name),
        null);
    return joined;
  }

  static <T> void complete(CompletableFuture<T> response, int code, T value) {
    if (code == KeeperException.Code.OK.intValue()) {
      response.complete(value);
    } else {
      response.completeExceptionally(KeeperException.create(KeeperException.Code.get(code)));
    }
  }

  /** Closes the sessions in parallel, because each close takes the client a tenth of a second. */
  static void closeAll(List<ZooKeeperSession> sessions) {
    ExecutorService threads = Executors.newFixedThreadPool(CLOSE_THREADS);
    sessions.forEach(session -> threads.execute(session::close));
    threads.shutdown();
    try {
      if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
        throw new IllegalStateException("timed out closing the ZooKeeper sessions");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    try {
      handle.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
