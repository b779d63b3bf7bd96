package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection together with its connection to a member. Nothing is read from the client
 * until the member is connected. Owned by the client channel's event loop.
 */
final class ProxyConnection extends ChannelInboundHandlerAdapter
    implements ConnectionRouter.Connection {
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 20;

  private final Channel client;
  private final ConnectionRouter router;
  private final ChannelGroup openChannels;
  private final long holdDeadlineNanos;
  private final Set<Backend> tried = new HashSet<>();
  private @Nullable Channel server;
  private int attempt;

  /**
   * Creates the handler for a newly accepted connection.
   *
   * @param holdTimeoutNanos how long the client may wait for a connection to a member
   * @param openChannels the group that tracks all open channels
   */
  ProxyConnection(
      Channel client, ConnectionRouter router, long holdTimeoutNanos, ChannelGroup openChannels) {
    this.openChannels = openChannels;
    openChannels.add(client);
    this.client = client;
    this.router = router;
    this.holdDeadlineNanos = System.nanoTime() + holdTimeoutNanos;
    Future<?> timer =
        client.eventLoop().schedule(this::onHoldTimeout, holdTimeoutNanos, TimeUnit.NANOSECONDS);
    // A pending timer would keep the closed connection in memory, and every garbage collection
    // would have to copy it.
    var unused = client.closeFuture().addListener(closed -> timer.cancel(false));
  }

  private void onHoldTimeout() {
    if (server == null) {
      closeBoth();
    }
  }

  /**
   * Closes both sides without flushing, because a stalled member would never read the remaining
   * data.
   */
  private void closeBoth() {
    router.unregister(this);
    drop(client);
    if (server != null) {
      drop(server);
    }
  }

  @Override
  public void routeTo(Backend target) {
    client.eventLoop().execute(() -> connect(target));
  }

  @Override
  public void disconnect() {
    client.eventLoop().execute(this::onBackendInactive);
  }

  /**
   * Handles the loss of the backend. If the connection to it was not established yet, no data has
   * been forwarded, so the client can be routed to another member.
   */
  private void onBackendInactive() {
    if (server == null) {
      registerAgain();
    } else {
      closeBoth();
    }
  }

  private void connect(Backend target) {
    if (!client.isActive()) {
      return;
    }
    int attemptNumber = ++attempt;
    var unused =
        new Bootstrap()
            .group(client.eventLoop())
            .channel(NioSocketChannel.class)
            .option(ChannelOption.AUTO_READ, false)
            .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(target.address())
            .addListener(
                (ChannelFutureListener) outcome -> onConnectResult(outcome, target, attemptNumber));
  }

  /**
   * Handles the result of a connection attempt. No data is forwarded to a member that was requested
   * to stop during the attempt.
   */
  private void onConnectResult(ChannelFuture outcome, Backend target, int attemptNumber) {
    if (attemptNumber != attempt) {
      drop(outcome.channel());
    } else if (!outcome.isSuccess()) {
      tried.add(target);
      router.onConnectFailed(target);
      scheduleRetry();
    } else if (router.onConnected(target)) {
      startRelaying(outcome.channel());
    } else {
      drop(outcome.channel());
      scheduleRetry();
    }
  }

  private static void drop(Channel channel) {
    var unused = channel.close();
  }

  private void startRelaying(Channel opened) {
    server = opened;
    openChannels.add(opened);
    if (!client.isActive()) {
      var unused = opened.close();
      return;
    }
    opened.pipeline().addLast(new Relay(client));
    client.pipeline().addLast(new Relay(opened));
    client.read();
    opened.read();
  }

  /**
   * Schedules another attempt unless the hold timeout has passed. The member may not be listening
   * yet, or may have stopped listening.
   */
  private void scheduleRetry() {
    router.unregister(this);
    if (System.nanoTime() - holdDeadlineNanos >= 0 || !client.isActive()) {
      closeBoth();
      return;
    }
    int failedAttempt = attempt;
    var unused =
        client
            .eventLoop()
            .schedule(() -> retry(failedAttempt), RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Retries the connection, unless a handover has already started a newer attempt. */
  private void retry(int failedAttempt) {
    if (failedAttempt == attempt) {
      registerAgain();
    }
  }

  private void registerAgain() {
    attempt++;
    if (client.isActive()) {
      router.register(this, tried);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    router.unregister(this);
    context.fireChannelInactive();
  }

  /**
   * Forwards data from one channel to the other, reading only as fast as the other side accepts it.
   */
  private static final class Relay extends ChannelInboundHandlerAdapter {
    private final Channel other;

    Relay(Channel other) {
      this.other = other;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      var unused =
          other
              .writeAndFlush(message)
              .addListener(written -> readNextOrClose(context, written.isSuccess()));
    }

    private static void readNextOrClose(ChannelHandlerContext context, boolean written) {
      var unused = written ? context.read() : context.close();
    }

    /** Propagates a half-close: one side has finished sending, but may still receive. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ChannelInputShutdownEvent && other instanceof DuplexChannel duplex) {
        var unused =
            other
                .writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(written -> propagateShutdown(context, duplex));
      }
      context.fireUserEventTriggered(event);
    }

    /**
     * Shuts down the output to the receiver, or closes both channels if both sides have finished
     * sending.
     */
    private static void propagateShutdown(ChannelHandlerContext sender, DuplexChannel receiver) {
      if (receiver.isInputShutdown()) {
        closeChannel(receiver);
        closeChannel(sender.channel());
      } else {
        var unused = receiver.shutdownOutput();
      }
    }

    private static void closeChannel(Channel channel) {
      var unused = channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      var unused =
          other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var unused = context.close();
    }
  }
}
