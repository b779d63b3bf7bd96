package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Verifies that a proxied connection ends as a direct connection does on Linux. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RelayTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ConnectionRouter router = new ConnectionRouter();
  private ServerSocket member;
  private ProxyListener port;
  private Socket client;
  private Socket service;

  @BeforeEach
  void open() throws IOException {
    member = new ServerSocket(0, 5, LOOPBACK);
    port = new ProxyListener(loop, new InetSocketAddress(LOOPBACK, 0), router, TIMEOUT);
    setEpoch(7);
    connect();
  }

  private void setEpoch(long epoch) {
    router.setActive(
        Optional.of(
            new Backend(
                InetSocketAddress.createUnresolved("127.0.0.1", member.getLocalPort()), epoch)));
  }

  private void connect() throws IOException {
    client = new Socket(LOOPBACK, port.address().getPort());
    service = member.accept();
    client.getOutputStream().write('?');
    assertThat(service.getInputStream().read()).isEqualTo('?');
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    service.close();
    member.close();
    try {
      eventually(() -> port.connections() == 0);
    } finally {
      port.close();
      var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(2)).atMost(TIMEOUT).until(condition);
  }

  private static void assertReset(Socket socket) {
    assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
  }

  private static void sendAndAbort(Socket socket) throws IOException {
    socket.getOutputStream().write('!');
    socket.setSoLinger(true, 0);
    socket.close();
  }

  @Test
  void anAbortedUploadEndsWithAReset() throws IOException {
    sendAndAbort(client);
    assertThat(service.getInputStream().read()).isEqualTo('!');
    assertReset(service);
  }

  @Test
  void anAbortedResponseEndsWithAResetEvenAfterAHalfClose() throws IOException {
    client.shutdownOutput();
    assertThat(service.getInputStream().read()).isEqualTo(-1);
    sendAndAbort(service);
    assertThat(client.getInputStream().read()).isEqualTo('!');
    assertReset(client);
  }

  @Test
  @Tag(Tier.SLOW)
  void aHalfClosedClientIsDroppedOnlyOnceItIsGone() throws IOException {
    try (Socket waiting = client;
        Socket slow = service) {
      waiting.shutdownOutput();
      assertThat(slow.getInputStream().read()).isEqualTo(-1);
      connect();
      client.shutdownOutput();
      assertThat(service.getInputStream().read()).isEqualTo(-1);

      client.setSoLinger(true, 0);
      client.close();

      eventually(() -> port.connections() == 2); // both sockets of the waiting client
      slow.getOutputStream().write('!');
      assertThat(waiting.getInputStream().read()).isEqualTo('!');
    }
  }

  @Test
  void anEarlyResponseReachesAClientThatIsStillUploading() throws Exception {
    for (int i = 0; i < 40; i++) {
      Thread upload = new Thread(() -> sendUntilReset(client));
      upload.start();
      service.getInputStream().skipNBytes(100_000);
      service.getOutputStream().write(new byte[8_000]);
      service.close();
      upload.join();
      assertThat(client.getInputStream().readNBytes(8_000).length).isEqualTo(8_000);
      client.close();
      connect();
    }
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  void aResetReachesAClientThatUploadsWithoutEverReading() throws Exception {
    Thread download = new Thread(() -> sendUntilReset(service));
    download.start();
    AtomicLong forwarded = new AtomicLong();
    await()
        .during(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .until(() -> forwarded.getAndSet(port.counters().bytesToClients.sum()) == forwarded.get());
    service.setSoLinger(true, 0);
    service.close();
    download.join();

    sendUntilReset(client);
  }

  private static void sendUntilReset(Socket socket) {
    byte[] chunk = new byte[1 << 16];
    try {
      while (true) {
        socket.getOutputStream().write(chunk);
      }
    } catch (IOException expected) {
      // The connection has ended.
    }
  }

  @Test
  void aCompleteResponseEndsCleanlyEvenIfItIsReadAfterTheProxyHasClosed() throws IOException {
    client.shutdownOutput();
    assertThat(service.getInputStream().read()).isEqualTo(-1);
    service.getOutputStream().write(new byte[200_000]);
    service.close();
    eventually(() -> port.connections() == 0);
    assertThat(client.getInputStream().readAllBytes().length).isEqualTo(200_000);
  }

  @Test
  void aNewEpochResetsBothSides() {
    setEpoch(9);
    assertReset(client);
    assertReset(service);
  }

  @Test
  void stoppingTheProxyResetsBothSides() {
    port.close();
    assertReset(client);
    assertReset(service);
  }

  @Test
  void bothSidesHaveAKeepaliveTimerOfLessThanAMinute() {
    eventually(() -> peerHasKeepaliveTimer(client) && peerHasKeepaliveTimer(service));
  }

  /** In the kernel's tables, timer 02 is the keepalive timer, and counts hundredths of a second. */
  private static boolean peerHasKeepaliveTimer(Socket socket) throws IOException {
    Path ipv6 = Path.of("/proc/net/tcp6");
    String tables =
        Files.readString(Path.of("/proc/net/tcp"))
            + (Files.exists(ipv6) ? Files.readString(ipv6) : "");
    Matcher row =
        Pattern.compile(
                ":%04X \\w+:%04X 01 \\S+ 02:(\\w+)"
                    .formatted(socket.getPort(), socket.getLocalPort()))
            .matcher(tables);
    return row.find() && Long.parseLong(row.group(1), 16) < 6_000;
  }
}
