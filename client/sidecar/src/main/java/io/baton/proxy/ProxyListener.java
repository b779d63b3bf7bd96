package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.group.DefaultChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * A listening socket that passes all its connections to one {@link ConnectionRouter}. Thread-safe.
 */
final class ProxyListener implements AutoCloseable {
  private static final int BACKLOG = 1_024;

  /** Whether a connection may have waited in the backlog during a pause. */
  private static final AttributeKey<Boolean> DELAYED = AttributeKey.valueOf("baton.delayed");

  private final ChannelGroup openChannels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Channel listener;
  private final ProxyCounters counters = new ProxyCounters();
  private final BackendResolver resolver =
      new BackendResolver(InetAddress::getAllByName, this::address, System::nanoTime);
  private final Semaphore heldBytes = new Semaphore(HeldRequest.MEMORY_BYTES);
  private final Map<EventExecutor, PauseDetector> pauses = new HashMap<>();
  private final ConnectionLimit limit;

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
    threads.forEach(loop -> pauses.put(loop, new PauseDetector(loop)));
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.AUTO_READ, false)
            // One pass of the event loop must empty the backlog, as the PauseDetector assumes.
            .option(
                ChannelOption.RECVBUF_ALLOCATOR,
                new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(2 * BACKLOG))
            .handler(delayMarker())
            .childHandler(connectionInitializer(router, holdTimeout.toNanos()))
            .bind(bind)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      pauses.values().forEach(PauseDetector::close);
      throw new IOException(
          "cannot listen on "
              + NetUtil.toSocketAddressString(bind)
              + ": "
              + bound.cause().getMessage(),
          bound.cause());
    }
    listener = bound.channel();
    // Accept connections only now, because the resolver needs the bound address.
    listener.config().setAutoRead(true);
  }

  private ChannelInboundHandlerAdapter delayMarker() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object accepted) {
        ((Channel) accepted).attr(DELAYED).set(pausesOf(context.channel()).isCatchingUp());
        context.fireChannelRead(accepted);
      }
    };
  }

  private PauseDetector pausesOf(Channel channel) {
    return Objects.requireNonNull(pauses.get(channel.eventLoop()));
  }

  private ChannelInitializer<DuplexChannel> connectionInitializer(
      ConnectionRouter router, long holdTimeoutNanos) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(DuplexChannel client) {
        if (!limit.tryAcquire()) {
          counters.rejected.increment();
          ProxySockets.resetOnClose(client, true);
          var _ = client.close();
          return;
        }
        var _ = client.closeFuture().addListener(closed -> limit.release());
        ProxySockets.configure(client);
        ProxyConnection connection =
            new ProxyConnection(
                client,
                router,
                holdTimeoutNanos,
                openChannels,
                resolver,
                counters,
                heldBytes,
                pausesOf(client));
        client.pipeline().addLast(connection);
        connection.start(client.attr(DELAYED).get());
      }
    };
  }

  /** Connects to a backend without a client, and returns whether that has worked. */
  CompletableFuture<Boolean> tryConnect(Backend target) {
    CompletableFuture<Boolean> connected = new CompletableFuture<>();
    new BackendConnector(
            listener.eventLoop(),
            resolver,
            target,
            opened -> {
              var _ = opened.close();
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
    return listener.isActive();
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /** Returns the number of open connections, to clients and to members. */
  int connections() {
    return openChannels.size();
  }

  /** Closes the socket and all connections. */
  @Override
  public void close() {
    pauses.values().forEach(PauseDetector::close);
    var unusedListener = listener.close().awaitUninterruptibly();
    var unusedConnections = openChannels.close().awaitUninterruptibly();
  }
}
