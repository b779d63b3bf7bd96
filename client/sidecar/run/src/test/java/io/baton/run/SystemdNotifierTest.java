package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainDatagramPacket;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class SystemdNotifierTest {
  @Test
  void whoeverStartedTheServiceHearsOfIt() throws Exception {
    Assumptions.assumeTrue(Epoll.isAvailable(), "Netty has no native transport here");
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    // Short: such a path has 107 bytes at most.
    Path socket = Files.createTempDirectory("notice").resolve("s");
    MultiThreadIoEventLoopGroup thread =
        new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try {
      Channel systemd =
          new Bootstrap()
              .group(thread)
              .channel(EpollDomainDatagramChannel.class)
              .handler(
                  new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(
                        ChannelHandlerContext context, DomainDatagramPacket packet) {
                      heard.add(packet.content().toString(StandardCharsets.UTF_8));
                    }
                  })
              .bind(new DomainSocketAddress(socket.toFile()))
              .sync()
              .channel();
      try (SystemdNotifier notice =
          new SystemdNotifier(Map.of(SystemdNotifier.SOCKET_VARIABLE, socket.toString()))) {
        notice.send("READY=1\nSTATUS=passive");
        assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo("READY=1\nSTATUS=passive");
      }
      var unused = systemd.close().sync();
    } finally {
      var unused = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      Files.deleteIfExists(socket);
      Files.delete(socket.getParent());
    }
  }

  @Test
  void whereNobodyAskedNobodyIsTold() {
    try (SystemdNotifier notice = new SystemdNotifier(Map.of())) {
      notice.send("READY=1");
    }
  }
}
