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
 * after {@link #setFaults} returns is delivered until the cut is repaired. All queued data is then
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
  private final LinkCondition forwardCondition = new LinkCondition();
  private final LinkCondition backwardCondition = new LinkCondition();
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
            .childHandler(initializer(this::onAccepted))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException("cannot listen on " + address, bound.cause());
    }
    return bound.channel();
  }

  private void onAccepted(SocketChannel clientChannel) {
    Connection connection = new Connection(clientChannel);
    connections.add(connection);
    clientChannel.closeFuture().addListener(closed -> connections.remove(connection));
    connection.connect();
  }

  private interface ChannelCallback {
    void onCreated(SocketChannel channel);
  }

  private static ChannelHandler initializer(ChannelCallback action) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        action.onCreated(channel);
      }
    };
  }

  /** Returns the port that the link listens on. */
  public int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  /** Replaces the link's faults. Queued data is delivered first if the new faults allow it. */
  public void setFaults(LinkFaults faults) {
    forwardCondition.set(faults.cutForward(), faults.delayMillis(), faults.lossPercent());
    backwardCondition.set(faults.cutBackward(), faults.delayMillis(), faults.lossPercent());
    onLoop(() -> connections.forEach(Connection::forward));
  }

  /** Resets all connections. */
  public void reset() {
    onLoop(() -> List.copyOf(connections).forEach(Connection::reset));
  }

  /** Stops forwarding on the current connections. The repair resets them. */
  public FaultRepair silence() {
    List<Connection> current = List.copyOf(connections);
    onLoop(() -> current.forEach(Connection::silence));
    return FaultRepair.once(() -> onLoop(() -> current.forEach(Connection::reset)));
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
    private final SocketChannel clientChannel;
    private final Pipe up;
    private @Nullable SocketChannel targetChannel;
    private @Nullable Pipe down;

    Connection(SocketChannel clientChannel) {
      this.clientChannel = clientChannel;
      this.up = new Pipe(forwardCondition, clientChannel);
      clientChannel.pipeline().addLast(up);
    }

    /** Connects to the target unless the link is cut. A TCP handshake needs both directions. */
    void connect() {
      if (targetChannel != null || forwardCondition.isCut() || backwardCondition.isCut()) {
        return;
      }
      new Bootstrap()
          .group(LOOP)
          .channel(NioSocketChannel.class)
          .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
          .option(ChannelOption.TCP_NODELAY, true)
          .handler(initializer(this::onCreated))
          .connect(target)
          .addListener((ChannelFuture outcome) -> onConnected(outcome));
    }

    private void onCreated(SocketChannel channel) {
      Pipe pipe = new Pipe(backwardCondition, channel);
      channel.pipeline().addLast(pipe);
      clientChannel.closeFuture().addListener(closed -> pipe.drop());
      channel.closeFuture().addListener(closed -> up.drop());
      targetChannel = channel;
      down = pipe;
    }

    private void onConnected(ChannelFuture outcome) {
      Pipe pipe = down;
      if (!outcome.isSuccess() || pipe == null) {
        up.drop();
        clientChannel.close();
        return;
      }
      pipe.connect(clientChannel);
      up.connect(outcome.channel());
      clientChannel.config().setAutoRead(true);
    }

    void forward() {
      connect();
      up.forward();
      Pipe pipe = down;
      if (pipe != null) {
        pipe.forward();
      }
    }

    void silence() {
      up.silence();
      if (down != null) {
        down.silence();
      }
    }

    void reset() {
      reset(clientChannel);
      SocketChannel other = targetChannel;
      if (other != null) {
        reset(other);
      }
    }

    private static void reset(SocketChannel channel) {
      if (channel.isOpen()) {
        channel.config().setSoLinger(0);
        channel.close();
      }
    }
  }
}
