package io.baton.connection.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.tls.Credentials;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ConnectionPoolTest {
  /** At its exit, a JVM waits for 300 ms for any thread that is still polling the network. */
  @Test
  void theThreadThatServesTheConnectionsEndsWithThePool() throws Exception {
    CompletableFuture<Thread> started = new CompletableFuture<>();
    ThreadFactory threads =
        task -> {
          Thread thread = new Thread(task);
          thread.setDaemon(true);
          started.complete(thread);
          return thread;
        };
    EventLoopGroup network = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory());
    Thread thread;

    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ConnectionPool pool = new ConnectionPool(Credentials.NONE, network)) {
      var _ = pool.channelTo("127.0.0.1:" + server.getLocalPort()).getState(true);
      thread = started.get(1, TimeUnit.MINUTES);
    }

    thread.join(TimeUnit.MINUTES.toMillis(1));
    assertThat(thread.isAlive()).isFalse();
  }
}
