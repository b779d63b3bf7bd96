package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainDatagramPacket;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class SystemdNotifierTest {
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private final MultiThreadIoEventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

  @AfterEach
  void closeSocket() {
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private SystemdNotifier connect() throws Exception {
    String name = "baton-" + UUID.randomUUID();
    var _ =
        new Bootstrap()
            .group(thread)
            .channel(EpollDomainDatagramChannel.class)
            .handler(
                new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                  @Override
                  protected void channelRead0(
                      ChannelHandlerContext context, DomainDatagramPacket packet) {
                    received.add(packet.content().toString(StandardCharsets.UTF_8));
                  }
                })
            .bind(new DomainSocketAddress("\0" + name))
            .sync();
    SystemdNotifier notifier = new SystemdNotifier(Map.of("NOTIFY_SOCKET", "@" + name));
    assertThat(next()).isEqualTo("STATUS=starting");
    return notifier;
  }

  private String next() throws InterruptedException {
    return received.poll(30, TimeUnit.SECONDS);
  }

  @Test
  void theStopTimeoutIsExtendedOnlyUntilTheDeadline() throws Exception {
    SystemdNotifier notifier = connect();
    notifier.ready();
    assertThat(next()).startsWith("READY=1\n");
    notifier.keepAlive();
    assertThat(next()).isEqualTo("WATCHDOG=1");

    notifier.stopping(MonotonicDeadline.NONE);
    assertThat(next()).startsWith("STOPPING=1\n");
    notifier.keepAlive();
    assertThat(next()).startsWith("WATCHDOG=1\nEXTEND_TIMEOUT_USEC=");

    notifier.stopping(MonotonicDeadline.after(Duration.ZERO));
    assertThat(next()).startsWith("STOPPING=1\n");
    notifier.keepAlive();
    assertThat(next()).isEqualTo("WATCHDOG=1");
  }

  @Test
  void anUnreachableSocketIsAnError(@TempDir Path directory) {
    String socket = directory.resolve("s").toString();

    assertThatThrownBy(() -> new SystemdNotifier(Map.of("NOTIFY_SOCKET", socket)))
        .hasMessageStartingWith("cannot notify systemd at " + socket);
  }

  @Test
  void aWatchdogWithoutASocketIsAnErrorOnlyIfItWatchesThisProcess() throws Exception {
    long pid = ProcessHandle.current().pid();

    assertThatThrownBy(() -> new SystemdNotifier(watchdogOf(pid)))
        .hasMessageContaining("NOTIFY_SOCKET is not set");
    assertThat(new SystemdNotifier(watchdogOf(pid + 1)).problem()).isEmpty();
  }

  private static Map<String, String> watchdogOf(long pid) {
    return Map.of("WATCHDOG_USEC", "10000000", "WATCHDOG_PID", Long.toString(pid));
  }
}
