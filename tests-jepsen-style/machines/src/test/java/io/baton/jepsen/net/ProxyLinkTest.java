package io.baton.jepsen.net;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag(Tier.SOAK)
@Tag(Area.TORTURE)
final class ProxyLinkTest {
  private static final int SHORT_MILLIS = 200;
  private static final int LONG_MILLIS = 15_000;

  private final ServerSocket echo = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final ProxyLink link = ProxyLink.open(0, echo.getLocalPort());

  private final AtomicInteger echoed = new AtomicInteger();

  ProxyLinkTest() throws IOException {
    Thread server = new Thread(this::serve, "echo");
    server.setDaemon(true);
    server.start();
  }

  @AfterEach
  void close() throws IOException {
    link.close();
    echo.close();
  }

  @Test
  void forwardsBytesInBothDirections() throws IOException {
    try (Socket client = connect()) {
      client.getOutputStream().write(7);
      assertThat(client.getInputStream().read()).isEqualTo(7);
    }
  }

  @Test
  void aCutLinkHoldsBackAllBytesUntilItIsHealed() throws IOException {
    try (Socket client = connect()) {
      client.getOutputStream().write(1);
      assertThat(client.getInputStream().read()).isEqualTo(1);
      link.setFaults(new LinkFaults(true, true, 0, 0));
      client.getOutputStream().write(2);
      assertNoResponse(client);
      link.setFaults(LinkFaults.NONE);
      assertThat(client.getInputStream().read()).isEqualTo(2);
    }
  }

  @Test
  void aSilencedConnectionStaysOpenAndNewOnesWork() throws IOException {
    try (Socket old = connect()) {
      old.getOutputStream().write(1);
      assertThat(old.getInputStream().read()).isEqualTo(1);
      var _ = link.silence();
      old.getOutputStream().write(2);
      assertNoResponse(old);
      try (Socket fresh = connect()) {
        fresh.getOutputStream().write(3);
        assertThat(fresh.getInputStream().read()).isEqualTo(3);
      }
    }
  }

  @Test
  void aCutLinkAcceptsConnectionsButDoesNotRespond() throws IOException {
    link.setFaults(new LinkFaults(true, true, 0, 0));
    try (Socket client = connect()) {
      client.getOutputStream().write(3);
      assertNoResponse(client);
      link.setFaults(LinkFaults.NONE);
      assertThat(client.getInputStream().read()).isEqualTo(3);
    }
  }

  @Test
  void cutsEachDirectionIndependently() throws IOException {
    try (Socket client = connect()) {
      client.getOutputStream().write(1);
      assertThat(client.getInputStream().read()).isEqualTo(1);

      link.setFaults(new LinkFaults(false, true, 0, 0));
      client.getOutputStream().write(2);
      await().atMost(ofMillis(LONG_MILLIS)).until(() -> echoed.get() == 2);
      assertNoResponse(client);

      link.setFaults(LinkFaults.NONE);
      assertThat(client.getInputStream().read()).isEqualTo(2);
      link.setFaults(new LinkFaults(true, false, 0, 0));
      client.getOutputStream().write(3);
      assertNoResponse(client);
      assertThat(echoed).hasValue(2);
    }
  }

  @Test
  void aLossyLinkDelaysBytesButDeliversThemAll() throws IOException {
    try (Socket client = connect()) {
      link.setFaults(new LinkFaults(false, false, 0, 100));
      long start = System.nanoTime();
      client.getOutputStream().write(new byte[] {1, 2, 3});
      assertThat(client.getInputStream().readNBytes(3)).containsExactly(1, 2, 3);
      assertThat(System.nanoTime() - start).isGreaterThan(400_000_000);
    }
  }

  @Test
  void aResetClosesConnections() throws IOException {
    try (Socket client = connect()) {
      client.getOutputStream().write(4);
      assertThat(client.getInputStream().read()).isEqualTo(4);
      link.reset();
      assertThatThrownBy(() -> readOrFail(client))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void aDelayAppliesToBothDirections() throws IOException {
    try (Socket client = connect()) {
      link.setFaults(new LinkFaults(false, false, 50, 0));
      long start = System.nanoTime();
      client.getOutputStream().write(6);
      assertThat(client.getInputStream().read()).isEqualTo(6);
      assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100_000_000);
    }
  }

  private Socket connect() throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), link.port());
    client.setSoTimeout(LONG_MILLIS);
    return client;
  }

  private static void assertNoResponse(Socket client) throws IOException {
    client.setSoTimeout(SHORT_MILLIS);
    assertThatThrownBy(() -> client.getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
    client.setSoTimeout(LONG_MILLIS);
  }

  private static void readOrFail(Socket client) throws IOException {
    if (client.getInputStream().read() < 0) {
      throw new IOException("the connection was closed");
    }
  }

  private void serve() {
    while (true) {
      try {
        Socket socket = echo.accept();
        Thread thread = new Thread(() -> echo(socket), "echo-one");
        thread.setDaemon(true);
        thread.start();
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void echo(Socket socket) {
    try (socket) {
      InputStream in = socket.getInputStream();
      for (int next = in.read(); next >= 0; next = in.read()) {
        echoed.incrementAndGet();
        socket.getOutputStream().write(next);
      }
    } catch (IOException reset) {
      assertThat(socket.isClosed()).isTrue();
    }
  }
}
