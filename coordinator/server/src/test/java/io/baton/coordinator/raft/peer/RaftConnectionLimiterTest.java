package io.baton.coordinator.raft.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.testing.Tier;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.TlsOrPlain;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that connections to the Raft port cannot exhaust the process's file descriptors. */
@Tag(Tier.SLOW)
class RaftConnectionLimiterTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration NEVER = Duration.ofHours(1);
  private static final int LIMIT = 2;

  private final List<String> audit = new CopyOnWriteArrayList<>();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Path directory;
  private int port;

  RaftConnectionLimiterTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void limitsPlaintextConnectionsPerAddressAndFreesClosedOnes() throws IOException {
    start(TrustSettings.NONE, NEVER);
    List<Socket> served = new ArrayList<>();
    for (int i = 0; i < LIMIT + RaftConnectionLimiter.EXTRA_CONNECTIONS; i++) {
      served.add(connect());
      assertThat(served.get(i).getInputStream().read()).isNotNegative();
    }
    assertThat(audit).isEmpty();

    awaitClose(connect());
    assertThat(audit).singleElement().asString().contains("limits.connections");

    served.get(0).close();
    await().atMost(TIMEOUT).until(this::isServed);
  }

  @Test
  void closesAPlaintextConnectionIfTlsIsRequired() throws Exception {
    start(requireTls(), NEVER);
    Socket plain = connect();
    plain.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));

    awaitClose(plain);
    assertThat(audit).singleElement().asString().contains("the connection is plaintext");
  }

  @Test
  void closesAConnectionWhoseHandshakeTimesOut() throws Exception {
    start(requireTls(), Duration.ofMillis(200));
    Socket silent = connect();
    Socket slow = connect();
    slow.getOutputStream().write(TlsOrPlain.HANDSHAKE);

    awaitClose(silent);
    awaitClose(slow);
    assertThat(audit).hasSize(2).allMatch(line -> line.contains("no TLS handshake within"));
  }

  private TrustSettings requireTls() throws Exception {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Path credentialsDirectory = directory.resolve("own");
    Authority.create(directory.resolve("ca"), tomorrow)
        .issue("coordinator-n1", List.of("127.0.0.1"), tomorrow, credentialsDirectory);
    return new TrustSettings(
        Credentials.in(credentialsDirectory), TlsMode.REQUIRE, List.of("coordinator-*"));
  }

  private void start(TrustSettings trust, Duration handshakeTimeout) throws IOException {
    RaftConnectionLimiter limiter =
        new RaftConnectionLimiter(trust, LIMIT, handshakeTimeout, new Audit(audit::add));
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .protocolNegotiator(new RaftNegotiator(trust.credentials(), limiter))
            .build()
            .start();
    opened.push(server::shutdownNow);
    port = server.getPort();
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    opened.push(socket);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  /**
   * Returns whether a new connection is accepted. A rejection is written to the audit log before
   * the server sends any data.
   */
  private boolean isServed() throws IOException {
    int rejections = audit.size();
    return connect().getInputStream().read() >= 0 && audit.size() == rejections;
  }

  private static void awaitClose(Socket socket) throws IOException {
    try {
      var _ = socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      // A reset also means that the server closed the connection.
    }
  }
}
