package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.SessionSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** A set of ZooKeeper sessions with one znode each. Every session needs its own connection. */
final class ZooKeeperSessions implements SessionSet {
  /** The minimum session timeout of ZooKeeper with its default tick. */
  private static final int TTL_MILLIS = 4_000;

  private final ZooKeeperNodes nodes;
  private final ZooKeeperSession querySession;
  private final String parent;
  private final int ttlMillis;
  private final AtomicReferenceArray<@Nullable ZooKeeperRawSession> sessions;
  private final Selector selector;

  ZooKeeperSessions(ZooKeeperNodes nodes, int size) {
    this(nodes, null, size, TTL_MILLIS);
  }

  /** Creates sessions whose znodes are under the given one, or under a new one if it is null. */
  ZooKeeperSessions(ZooKeeperNodes nodes, @Nullable String path, int size, int ttlMillis) {
    this.nodes = nodes;
    this.ttlMillis = ttlMillis;
    querySession = new ZooKeeperSession(nodes.address(0));
    parent =
        path != null ? path : ZooKeeperNodes.create(querySession.handle(), CreateMode.PERSISTENT);
    sessions = new AtomicReferenceArray<>(size);
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread reading = new Thread(this::read, "zookeeper-crowd");
    reading.setDaemon(true);
    reading.start();
  }

  @Override
  public CompletableFuture<?> join(int session) {
    try {
      SocketChannel channel = SocketChannel.open(nodes.socket(session));
      ZooKeeperRawSession rawSession =
          new ZooKeeperRawSession(channel, ttlMillis, parent + "/" + session);
      sessions.set(session, rawSession);
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ, rawSession);
      selector.wakeup();
      return rawSession.joined();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void read() {
    try {
      while (selector.isOpen()) {
        int _ =
            selector.select(key -> {
              if (!((ZooKeeperRawSession) key.attachment()).read()) {
                key.cancel();
              }
            });
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ClosedSelectorException closed) {
      // This is the normal way for the thread to stop.
    }
  }

  @Override
  public int size() {
    return sessions.length();
  }

  @Override
  public long ttlMillis() {
    return ttlMillis;
  }

  @Override
  public CompletableFuture<?> renew(int session) {
    ZooKeeperRawSession rawSession = sessions.get(session);
    return rawSession == null || !rawSession.joined().isDone()
        ? CompletableFuture.completedFuture(null)
        : rawSession.ping();
  }

  @Override
  public int remaining() throws InterruptedException {
    try {
      return querySession.handle().getAllChildrenNumber(parent);
    } catch (KeeperException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Closes the connections. Each session stays alive until its timeout. */
  @Override
  public void close() {
    try {
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (int i = 0; i < sessions.length(); i++) {
      ZooKeeperRawSession rawSession = sessions.get(i);
      if (rawSession != null) {
        rawSession.close();
      }
    }
    querySession.close();
  }
}
