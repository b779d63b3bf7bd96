package io.baton.agent.health;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.internal.health.HeartbeatCheck;
import io.baton.testing.FreePorts;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ChecksTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  // ------------------------------------------------------------------ tcp

  @Test
  void tcpCheckPassesOnlyIfThePortIsOpen() throws Exception {
    int port;
    try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK)) {
      port = listener.getLocalPort();
      assertThatCode(Checks.tcp("127.0.0.1", port)::run).doesNotThrowAnyException();
    }
    assertThatThrownBy(Checks.tcp("127.0.0.1", port)::run)
        .hasMessageContaining("127.0.0.1:" + port);
    assertThatThrownBy(Checks.tcp("no-such-host.invalid", port)::run)
        .hasMessageContaining("unknown host");
  }

  // ------------------------------------------------------------------ gRPC

  @Test
  void grpcCheckPassesWhileTheServiceIsServing() throws Exception {
    HealthStatusManager health = new HealthStatusManager();
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
            .addService(health.getHealthService())
            .build()
            .start();
    try {
      Check check = Checks.grpc("127.0.0.1:" + server.getPort(), "orders");
      health.setStatus("orders", ServingStatus.SERVING);
      assertThatCode(check::run).doesNotThrowAnyException();
      health.setStatus("orders", ServingStatus.NOT_SERVING);
      assertThatThrownBy(check::run).hasMessageEndingWith("reports NOT_SERVING");
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }

  @Test
  void grpcCheckReusesItsConnectionAndReconnectsWithoutBackoff() throws Exception {
    AtomicLong connections = new AtomicLong();
    Server server = startHealthServer(0, connections);
    int port = server.getPort();
    Check check = Checks.grpc("127.0.0.1:" + port, "");
    try {
      for (int attempt = 0; attempt < 3; attempt++) {
        assertThatCode(check::run).doesNotThrowAnyException();
      }
      assertThat(connections).hasValue(1);
      server.shutdownNow().awaitTermination();
      for (int attempt = 0; attempt < 5; attempt++) { // enough for a gRPC backoff of about 30 s
        assertThatThrownBy(check::run).hasMessageContaining("UNAVAILABLE");
      }
      server = startHealthServer(port, connections);
      assertThatCode(check::run).doesNotThrowAnyException();
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }

  /** The connection may have been dropped silently, for example by a firewall. */
  @Test
  void grpcCheckDiscardsItsConnectionAfterATimeout() throws Exception {
    AtomicLong connections = new AtomicLong();
    Server server = startHealthServer(0, connections);
    Check check = Checks.grpc("127.0.0.1:" + server.getPort(), "");
    try {
      check.run();
      Thread.currentThread().interrupt(); // like a check that times out
      assertThatThrownBy(check::run).isInstanceOf(IOException.class);
      assertThat(Thread.interrupted()).isTrue();
      check.run();
      assertThat(connections).hasValue(2);
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }

  @Test
  void grpcCheckIgnoresTheJvmProxy() throws Exception {
    ProxySelector before = ProxySelector.getDefault();
    Server server = startHealthServer(0, new AtomicLong());
    // Nothing listens on port 1.
    ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(LOOPBACK, 1)));
    try {
      assertThatCode(Checks.grpc("127.0.0.1:" + server.getPort(), "")::run)
          .doesNotThrowAnyException();
    } finally {
      ProxySelector.setDefault(before);
      server.shutdownNow().awaitTermination();
    }
  }

  private static Server startHealthServer(int port, AtomicLong connections) throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, port))
        .addService(new HealthStatusManager().getHealthService())
        .addTransportFilter(
            new ServerTransportFilter() {
              @Override
              public Attributes transportReady(Attributes attributes) {
                connections.incrementAndGet();
                return attributes;
              }
            })
        .build()
        .start();
  }

  @Test
  void grpcCheckReportsAnUnreachableServerInOneLine() throws Exception {
    int port = FreePorts.one();
    for (String host : List.of("127.0.0.1", "[::1]", "localhost")) {
      String address = host + ":" + port;
      assertThatThrownBy(Checks.grpc(address, "")::run)
          .hasMessageMatching("(?s)[^\n]*")
          .cause()
          .hasMessageStartingWith("UNAVAILABLE io exception (")
          .hasMessageNotContaining("\tat ");
    }
  }

  /** The host name {@code unix} must not be mistaken for gRPC's URI scheme of that name. */
  @Test
  void grpcCheckAlwaysTreatsTheNameAsAHost() {
    assertThatThrownBy(Checks.grpc("unix:80", "")::run)
        .isInstanceOf(IOException.class)
        .cause()
        .hasMessageStartingWith("UNAVAILABLE Unable to resolve host unix");
  }

  // ------------------------------------------------------------------ command

  @Test
  void commandCheckUsesTheExitCodeAndLeavesTheLastOutputLineToTheLog() {
    assertThatCode(Checks.command("true")::run).doesNotThrowAnyException();
    assertThatThrownBy(Checks.command("sh", "-c", "echo one; echo two >&2; echo; exit 3")::run)
        .hasMessage("sh exited with code 3")
        .hasRootCauseMessage("two");
    assertThatThrownBy(Checks.command("sh", "-c", "seq 100000; exit 1")::run)
        .hasRootCauseMessage("100000");
    assertThatThrownBy(Checks.command("no-such-command-anywhere")::run)
        .hasMessageContaining("no-such-command-anywhere");
  }

  @Test
  void anInterruptedCommandIsKilledWithItsChildProcesses(@TempDir Path directory) throws Exception {
    Path pid = directory.resolve("pid");
    AtomicReference<Throwable> thrown = new AtomicReference<>();
    String script = "sleep 600 & echo $! > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; wait";
    Thread thread =
        new Thread(() -> {
          try {
            Checks.command("sh", "-c", script).run();
          } catch (Exception e) {
            thrown.set(e);
          }
        });
    thread.start();
    await().until(() -> Files.exists(pid));
    ProcessHandle sleeper =
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

    thread.interrupt();
    thread.join();

    assertThat(thrown.get()).isInstanceOf(InterruptedException.class);
    await().until(() -> !sleeper.isAlive());
  }

  // ------------------------------------------------------------------ disk and progress

  @Test
  void diskCheckPassesWhileThereIsEnoughFreeSpace(@TempDir Path directory) {
    assertThatCode(Checks.diskSpace(directory, 1)::run).doesNotThrowAnyException();
    assertThatThrownBy(Checks.diskSpace(directory, Long.MAX_VALUE)::run)
        .hasMessageContaining("bytes left");
  }

  @Test
  void progressCheckFailsWhenTheLoopStalls() {
    AtomicLong nanos = new AtomicLong(-5);
    HeartbeatCheck loop = new HeartbeatCheck(Duration.ofMillis(100), nanos::get);
    nanos.addAndGet(100_000_000);
    assertThatCode(loop::run).doesNotThrowAnyException();
    nanos.addAndGet(1_000_000);
    assertThatThrownBy(loop::run).hasMessage("no progress for more than 100 ms");
    loop.recordHeartbeat();
    assertThatCode(loop::run).doesNotThrowAnyException();
  }
}
