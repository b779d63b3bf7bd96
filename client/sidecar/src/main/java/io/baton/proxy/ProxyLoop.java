package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What the sockets of a port share on one event loop. Owned by that loop. */
final class ProxyLoop {
  private static final int BUFFER_BYTES = 64 << 10;

  /** Keepalives cost four system calls, so a socket that closes sooner never gets them. */
  private static final long KEEPALIVE_DELAY_MILLIS = 500;

  private final IoEventLoop events;
  private final PauseDetector pauses;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final Set<ProxySocket> recent = new HashSet<>();
  private final Set<ProxySocket> lasting = new HashSet<>();
  private boolean keepaliveScheduled;
  private volatile int sockets;

  ProxyLoop(IoEventLoop events) {
    this.events = events;
    this.pauses = new PauseDetector(events);
  }

  IoEventLoop events() {
    return events;
  }

  PauseDetector pauses() {
    return pauses;
  }

  /** Returns the empty buffer for a read. The next read of any socket overwrites it. */
  ByteBuffer buffer() {
    return buffer.clear();
  }

  void add(ProxySocket socket) {
    recent.add(socket);
    sockets = recent.size() + lasting.size();
    if (!keepaliveScheduled) {
      keepaliveScheduled = true;
      var _ = events.schedule(this::startKeepalives, KEEPALIVE_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void startKeepalives() {
    keepaliveScheduled = false;
    recent.forEach(ProxySocket::startKeepalives);
    lasting.addAll(recent);
    recent.clear();
  }

  void remove(ProxySocket socket) {
    if (!recent.remove(socket)) {
      lasting.remove(socket);
    }
    sockets = recent.size() + lasting.size();
  }

  /** Returns the number of open sockets. Thread-safe. */
  int sockets() {
    return sockets;
  }

  /** Closes all sockets. */
  void close() {
    pauses.close();
    List.copyOf(recent).forEach(ProxySocket::close);
    List.copyOf(lasting).forEach(ProxySocket::close);
  }
}
