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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection together with its connection to the active member. Nothing is read from the client until the member is connected. Owned by the client channel's event loop.
 */
final class ProxyConnection extends ChannelInboundHandlerAdapter
    implements ConnectionRouter.Visitor {
  private static final int CONNECT_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 20;

  private final Channel client;
  private final ConnectionRouter destination;
  private final ChannelGroup open;
  private final long patienceEnd;
  private @Nullable Channel server;
  private int attempt;

  /**
   * Creates the handler for a newly accepted connection.
   * @param patienceNanos how long the client may wait for a connection to an active member
   * @param open the group that tracks all open channels
   */
  ProxyConnection(
      Channel client, ConnectionRouter destination, long patienceNanos, ChannelGroup open) {
    this.open = open;
    open.add(client);
    this.client = client;
    this.destination = destination;
    this.patienceEnd = System.nanoTime() + patienceNanos;
    Future<?> timer =
        client.eventLoop().schedule(this::endInVain, patienceNanos, TimeUnit.NANOSECONDS);
    // A pending timer would keep the closed connection in memory, and every garbage collection
    // would have to copy it.
    var unused = client.closeFuture().addListener(closed -> timer.cancel(false));
  }

  private void endInVain() {
    if (server == null) {
      end();
    }
  }

  /**
   * Closes both sides without flushing, because a stalled member would never read the remaining data.
   */
  private void end() {
    destination.leave(this);
    drop(client);
    if (server != null) {
      drop(server);
    }
  }

  @Override
  public void lead(ActiveBackend target) {
    client.eventLoop().execute(() -> connect(target));
  }

  @Override
  public void cut() {
    client.eventLoop().execute(this::leave);
  }

  /**
   * Handles the loss of the backend. If the connection to it was not established yet, no data has been forwarded, so the client can be routed to the next active member.
   */
  private void leave() {
    if (server == null) {
      arriveAgain();
    } else {
      end();
    }
  }

  private void connect(ActiveBackend target) {
    if (!client.isActive()) {
      return;
    }
    int own = ++attempt;
    var unused =
        new Bootstrap()
            .group(client.eventLoop())
            .channel(NioSocketChannel.class)
            .option(ChannelOption.AUTO_READ, false)
            .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(target.address())
            .addListener((ChannelFutureListener) outcome -> connected(outcome, target, own));
  }

  /**
   * Handles the result of a connection attempt. No data is forwarded to a member that was told to stop during the attempt.
   */
  private void connected(ChannelFuture outcome, ActiveBackend target, int own) {
    if (own != attempt) {
      drop(outcome.channel());
    } else if (!outcome.isSuccess()) {
      tryAgain();
    } else if (destination.leadsTo(target)) {
      join(outcome.channel());
    } else {
      drop(outcome.channel());
      tryAgain();
    }
  }

  private static void drop(Channel channel) {
    var unused = channel.close();
  }

  private void join(Channel opened) {
    server = opened;
    open.add(opened);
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
   * Schedules another attempt unless the hold timeout has passed. The active member may not be listening yet, or may have stopped listening.
   */
  private void tryAgain() {
    destination.leave(this);
    if (System.nanoTime() - patienceEnd >= 0 || !client.isActive()) {
      end();
      return;
    }
    int failed = attempt;
    var unused =
        client.eventLoop().schedule(() -> retry(failed), RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Retries the connection, unless a handover has already started a newer attempt.
   */
  private void retry(int failed) {
    if (failed == attempt) {
      arriveAgain();
    }
  }

  private void arriveAgain() {
    attempt++;
    if (client.isActive()) {
      destination.arrive(this);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    destination.leave(this);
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
          other.writeAndFlush(message).addListener(written -> goOn(context, written.isSuccess()));
    }

    private static void goOn(ChannelHandlerContext context, boolean written) {
      var unused = written ? context.read() : context.close();
    }

    /**
     * Propagates a half-close: one side has finished sending, but may still receive.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ChannelInputShutdownEvent && other instanceof DuplexChannel duplex) {
        var unused =
            other
                .writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(written -> hangUp(context, duplex));
      }
      context.fireUserEventTriggered(event);
    }

    /**
     * Shuts down the output to the receiver, or closes both channels if both sides have finished sending.
     */
    private static void hangUp(ChannelHandlerContext speaker, DuplexChannel listener) {
      if (listener.isInputShutdown()) {
        end(listener);
        end(speaker.channel());
      } else {
        var unused = listener.shutdownOutput();
      }
    }

    private static void end(Channel channel) {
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
