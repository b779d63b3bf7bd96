package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ProxyWarmUpTest {
  private final EventLoopGroup threads =
      new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());

  @AfterEach
  void stop() {
    var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Test
  void everyWarmUpRequestGetsAResponse() {
    assertThat(ProxyWarmUp.run(threads, Duration.ofMinutes(2))).isEqualTo(500);
  }

  @Test
  void stopsAtTheTimeout() {
    assertThat(ProxyWarmUp.run(threads, Duration.ZERO)).isZero();
  }
}
