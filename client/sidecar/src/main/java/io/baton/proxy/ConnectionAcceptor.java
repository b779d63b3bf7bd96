package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.IoEvent;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.IoRegistration;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandle;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoOps;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A listening socket, which accepts connections on an event loop. Thread-safe. */
final class ConnectionAcceptor implements NioIoHandle {
  private static final int BACKLOG = 1_024;

  private final ServerSocketChannel channel;
  private final InetSocketAddress address;
  private final IoEventLoop loop;
  private final Consumer<SocketChannel> onAccepted;

  /** Binds the socket, but accepts no connection before {@link #start}. */
  ConnectionAcceptor(InetSocketAddress bind, IoEventLoop loop, Consumer<SocketChannel> onAccepted)
      throws IOException {
    this.loop = loop;
    this.onAccepted = onAccepted;
    // An IPv6 socket costs more for each connection, but a wildcard address must accept both kinds.
    channel =
        bind.getAddress() instanceof Inet4Address host && !host.isAnyLocalAddress()
            ? ServerSocketChannel.open(StandardProtocolFamily.INET)
            : ServerSocketChannel.open();
    try {
      channel.configureBlocking(false);
      channel.socket().bind(bind, BACKLOG);
      address = (InetSocketAddress) channel.getLocalAddress();
    } catch (IOException e) {
      channel.close();
      throw new IOException(
          "cannot listen on " + NetUtil.toSocketAddressString(bind) + ": " + e.getMessage(), e);
    }
  }

  void start() {
    IoRegistration registration = loop.register(this).syncUninterruptibly().getNow();
    loop.execute(() -> registration.submit(NioIoOps.ACCEPT));
  }

  InetSocketAddress address() {
    return address;
  }

  @Override
  public ServerSocketChannel selectableChannel() {
    return channel;
  }

  @Override
  public void handle(IoRegistration registration, IoEvent event) {
    try {
      // One pass of the event loop must empty the backlog, as the PauseDetector assumes.
      for (int i = 0; i < 2 * BACKLOG; i++) {
        SocketChannel accepted = channel.accept();
        if (accepted == null) {
          return;
        }
        onAccepted.accept(accepted);
      }
    } catch (IOException | RuntimeException | Error e) {
      // Without a free file descriptor or memory, an immediate retry would spin.
      registration.submit(NioIoOps.NONE);
      var _ = loop.schedule(() -> registration.submit(NioIoOps.ACCEPT), 1, TimeUnit.SECONDS);
    }
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // The descriptor is released nevertheless.
    }
  }
}
