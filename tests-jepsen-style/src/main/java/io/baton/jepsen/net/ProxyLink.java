package io.baton.jepsen.net;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy for one target port, which injects network faults between two processes.
 *
 * <p>A direction that is cut acts as a black hole. Connections stay open, but no byte that is sent
 * after {@link #suffer} returns is delivered until the cut is repaired. All queued data is then
 * delivered late, as it would be after TCP retransmissions. While either direction is cut, new
 * connections are accepted but not forwarded. A lossy link delays chunks as retransmissions would.
 *
 * <p>Thread-safe. All links of a process share one event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Channel listeners handle the outcomes.
public final class ProxyLink implements AutoCloseable {
  private static final int CONNECT_MILLIS = 2_000;
  private static final EventLoopGroup LOOP =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("links", true), NioIoHandler.newFactory());

  private final InetSocketAddress target;
  private final LinkCondition there = new LinkCondition();
  private final LinkCondition back = new LinkCondition();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final Channel server;

  private ProxyLink(InetSocketAddress listen, InetSocketAddress target) throws IOException {
    this.target = target;
    this.server = listen(listen);
  }

  /**
   * Opens a link between two ports of the loopback interface. If {@code port} is 0, a free port is
   * chosen.
   */
  public static ProxyLink open(int port, int target) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    return open(new InetSocketAddress(loopback, port), new InetSocketAddress(loopback, target));
  }

  /** Opens a link from one address to another. */
  public static ProxyLink open(InetSocketAddress listen, InetSocketAddress target)
      throws IOException {
    return new ProxyLink(listen, target);
  }

  private Channel listen(InetSocketAddress address) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(LOOP)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(initializer(this::accepted))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException("cannot listen on " + address, bound.cause());
    }
    return bound.channel();
  }

  private void accepted(SocketChannel near) {
    Connection connection = new Connection(near);
    connections.add(connection);
    near.closeFuture().addListener(closed -> connections.remove(connection));
    connection.connect();
  }

  private interface OnChannel {
    void made(SocketChannel channel);
  }

  private static ChannelHandler initializer(OnChannel action) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        action.made(channel);
      }
    };
  }

  /** Returns the port that the link listens on. */
  public int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  /** Replaces the link's faults. Queued data is delivered first if the new faults allow it. */
  public void suffer(LinkFaults trouble) {
    there.set(trouble.cutThere(), trouble.delayMillis(), trouble.lossPercent());
    back.set(trouble.cutBack(), trouble.delayMillis(), trouble.lossPercent());
    onLoop(() -> connections.forEach(Connection::flow));
  }

  /** Resets all connections. */
  public void reset() {
    onLoop(() -> List.copyOf(connections).forEach(Connection::reset));
  }

  /** Runs the action on the event loop, after any pending work, and waits for it. */
  private static void onLoop(Runnable action) {
    LOOP.submit(action).syncUninterruptibly();
  }

  @Override
  public void close() {
    server.close().awaitUninterruptibly();
    reset();
  }

  /**
   * A proxied connection, which consists of two channels and the pipes between them. Runs on the
   * event loop.
   */
  private final class Connection {
    private final SocketChannel near;
    private final Pipe up;
    private @Nullable SocketChannel far;
    private @Nullable Pipe down;

    Connection(SocketChannel near) {
      this.near = near;
      this.up = new Pipe(there, near);
      near.pipeline().addLast(up);
    }

    /** Connects to the target unless the link is cut. A TCP handshake needs both directions. */
    void connect() {
      if (far != null || there.isCut() || back.isCut()) {
        return;
      }
      new Bootstrap()
          .group(LOOP)
          .channel(NioSocketChannel.class)
          .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
          .option(ChannelOption.TCP_NODELAY, true)
          .handler(initializer(this::made))
          .connect(target)
          .addListener((ChannelFuture outcome) -> connected(outcome));
    }

    private void made(SocketChannel channel) {
      Pipe pipe = new Pipe(back, channel);
      channel.pipeline().addLast(pipe);
      near.closeFuture().addListener(closed -> pipe.drop());
      channel.closeFuture().addListener(closed -> up.drop());
      far = channel;
      down = pipe;
    }

    private void connected(ChannelFuture outcome) {
      Pipe pipe = down;
      if (!outcome.isSuccess() || pipe == null) {
        up.drop();
        near.close();
        return;
      }
      pipe.connect(near);
      up.connect(outcome.channel());
      near.config().setAutoRead(true);
    }

    void flow() {
      connect();
      up.flow();
      Pipe pipe = down;
      if (pipe != null) {
        pipe.flow();
      }
    }

    void reset() {
      reset(near);
      SocketChannel other = far;
      if (other != null) {
        reset(other);
      }
    }

    private static void reset(SocketChannel channel) {
      channel.config().setSoLinger(0);
      channel.close();
    }
  }
}
