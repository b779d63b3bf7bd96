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
 * Tells systemd how its service does: that it is ready, what it is at, and that it lives. The JDK
 * can't open the socket for that, of datagrams with a path; Netty's native transport can.
 */
final class SystemdNotifier implements AutoCloseable {
  /** Where systemd listens; not set for whoever was not asked. */
  static final String SOCKET = "NOTIFY_SOCKET";

  private final @Nullable Socket socket;
  private final String problem;

  /** For the socket that the environment names; where it names none, nobody is told. */
  SystemdNotifier(Map<String, String> environment) {
    String path = environment.getOrDefault(SOCKET, "");
    Socket opened = null;
    String why = "";
    try {
      opened = path.isEmpty() ? null : new Socket(path);
    } catch (Exception | LinkageError e) {
      why = "systemd can't be told how the service does: " + e.getMessage();
    }
    socket = opened;
    problem = why;
  }

  /** Why nobody is told though somebody asked; empty: all is well. */
  String problem() {
    return problem;
  }

  /** One or more lines of sd_notify's, such as {@code READY=1}. Doesn't block. */
  void say(String state) {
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

  /** Its classes are loaded only where it is wanted. */
  private static final class Socket {
    private final MultiThreadIoEventLoopGroup thread =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("baton-notice", true), EpollIoHandler.newFactory());
    private final Channel channel;

    void close() {
      var unused = channel.close().awaitUninterruptibly();
      stop();
    }

    private void stop() {
      Future<?> unused = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    Socket(String path) {
      // A name that is no path begins with a zero, which an environment can't hold.
      String name = path.startsWith("@") ? "\0" + path.substring(1) : path;
      channel =
          new Bootstrap()
              .group(thread)
              .channel(EpollDomainDatagramChannel.class)
              .handler(new ChannelInboundHandlerAdapter())
              .connect(new DomainSocketAddress(name))
              .syncUninterruptibly()
              .channel();
    }
  }
}
