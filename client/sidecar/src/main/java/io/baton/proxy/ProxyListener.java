package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * A listening socket that passes all its connections to one {@link ConnectionRouter}. Thread-safe.
 */
final class ProxyListener implements AutoCloseable {
  private final List<ProxyLoop> loops = new ArrayList<>();
  private final ConnectionAcceptor listener;
  private final ConnectionRouter router;
  private final long holdTimeoutNanos;
  private final ProxyCounters counters = new ProxyCounters();
  private final BackendResolver resolver =
      new BackendResolver(InetAddress::getAllByName, this::address, System::nanoTime);
  private final Semaphore heldBytes = new Semaphore(HeldRequest.MEMORY_BYTES);
  private final ConnectionLimit limit;

  /** The loop for the next connection. Owned by the first loop, which accepts them all. */
  private int nextLoop;

  /** Starts listening, without a limit on the number of connections. */
  ProxyListener(
      EventLoopGroup threads, InetSocketAddress bind, ConnectionRouter router, Duration holdTimeout)
      throws IOException {
    this(threads, bind, router, holdTimeout, Integer.MAX_VALUE);
  }

  /**
   * Binds the socket and starts listening.
   *
   * @param holdTimeout how long a connection waits for a member to become active
   */
  ProxyListener(
      EventLoopGroup threads,
      InetSocketAddress bind,
      ConnectionRouter router,
      Duration holdTimeout,
      int maxConnections)
      throws IOException {
    limit = new ConnectionLimit(maxConnections);
    this.router = router;
    holdTimeoutNanos = holdTimeout.toNanos();
    listener =
        new ConnectionAcceptor(bind, (IoEventLoop) threads.iterator().next(), this::onAccepted);
    threads.forEach(loop -> loops.add(new ProxyLoop((IoEventLoop) loop)));
    listener.start();
  }

  private void onAccepted(SocketChannel channel) {
    boolean delayed = loops.getFirst().pauses().isCatchingUp();
    ProxyLoop loop = loops.get(nextLoop);
    nextLoop = (nextLoop + 1) % loops.size();
    loop.events().execute(() -> serve(channel, loop, delayed));
  }

  private void serve(SocketChannel channel, ProxyLoop loop, boolean delayed) {
    ProxySocket client;
    try {
      client = ProxySocket.of(channel, loop);
    } catch (IOException closed) {
      return;
    }
    if (!limit.tryAcquire()) {
      counters.rejected.increment();
      client.resetOnClose(true);
      client.close();
      return;
    }
    client.onClose(limit::release);
    new ProxyConnection(client, router, holdTimeoutNanos, resolver, counters, heldBytes)
        .start(delayed);
  }

  /** Connects to a backend without a client, and returns whether that has worked. */
  CompletableFuture<Boolean> tryConnect(Backend target) {
    CompletableFuture<Boolean> connected = new CompletableFuture<>();
    new BackendConnector(
            loops.getFirst(),
            resolver,
            target,
            opened -> {
              opened.close();
              connected.complete(true);
            },
            reason -> connected.complete(false))
        .start();
    return connected;
  }

  ProxyCounters counters() {
    return counters;
  }

  ConnectionLimit limit() {
    return limit;
  }

  boolean isOpen() {
    return listener.isOpen();
  }

  InetSocketAddress address() {
    return listener.address();
  }

  /** Returns the number of open connections, to clients and to members. */
  int connections() {
    return loops.stream().mapToInt(ProxyLoop::sockets).sum();
  }

  /** Closes the socket and all connections. */
  @Override
  public void close() {
    if (listener.isOpen()) {
      var _ = loops.getFirst().events().submit(listener::close).awaitUninterruptibly();
      for (ProxyLoop loop : loops) {
        var _ = loop.events().submit(loop::close).awaitUninterruptibly();
      }
    }
  }
}
