package io.baton.run;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends sd_notify messages to systemd: readiness, status text and watchdog keepalives. It uses
 * Netty's native transport, because the JDK does not support Unix domain datagram sockets.
 */
final class SystemdNotifier implements AutoCloseable {
  /**
   * The environment variable that names systemd's socket. It is unset if systemd does not expect
   * notifications.
   */
  static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";

  private final @Nullable Socket socket;
  private final String problem;

  /**
   * Connects to the socket that the environment names. If it names none, notifications are
   * discarded.
   */
  SystemdNotifier(Map<String, String> environment) {
    String path = environment.getOrDefault(SOCKET_VARIABLE, "");
    Socket opened = null;
    String error = "";
    try {
      opened = path.isEmpty() ? null : new Socket(path);
    } catch (Exception | LinkageError e) {
      error = "cannot send notifications to systemd: " + e.getMessage();
    }
    socket = opened;
    problem = error;
  }

  /**
   * Returns why the configured socket could not be opened, or an empty string if there was no
   * error.
   */
  String problem() {
    return problem;
  }

  /** Sends one or more sd_notify lines, such as {@code READY=1}, without blocking. */
  void send(String state) {
    if (socket != null) {
      var unused =
          socket.channel.writeAndFlush(Unpooled.copiedBuffer(state, StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    if (socket != null) {
      socket.close();
    }
  }

  /** Wraps the Netty channel, so that Netty's classes are loaded only if there is a socket. */
  private static final class Socket {
    private final MultiThreadIoEventLoopGroup eventLoop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("baton-notice", true), EpollIoHandler.newFactory());
    private final Channel channel;

    void close() {
      var unused = channel.close().awaitUninterruptibly();
      stop();
    }

    private void stop() {
      Future<?> unused = eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    Socket(String path) {
      // The name of an abstract socket begins with a NUL byte. An environment variable cannot
      // contain one, so systemd writes '@' instead.
      String name = path.startsWith("@") ? "\0" + path.substring(1) : path;
      channel =
          new Bootstrap()
              .group(eventLoop)
              .channel(EpollDomainDatagramChannel.class)
              .handler(new ChannelInboundHandlerAdapter())
              .connect(new DomainSocketAddress(name))
              .syncUninterruptibly()
              .channel();
    }
  }
}
