package io.baton.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the orders that an HTTP server executes for clients whose connections were held. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class HeldRequestTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ConnectionRouter router = new ConnectionRouter();
  private final List<byte[]> executed = new CopyOnWriteArrayList<>();
  private HttpServer shop;
  private ProxyListener port;

  @BeforeEach
  void open() throws IOException {
    shop = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    shop.createContext(
        "/",
        exchange -> {
          executed.add(exchange.getRequestBody().readAllBytes());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    shop.start();
    port = new ProxyListener(loop, new InetSocketAddress(LOOPBACK, 0), router, Duration.ofDays(1));
  }

  @AfterEach
  void close() {
    port.close();
    shop.stop(0);
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 50_000})
  void anOrderThatIsRetriedDuringAFailoverIsExecutedOnce(int bytes) throws IOException {
    byte[] order = order(bytes);
    for (int attempt = 1; attempt <= 3; attempt++) {
      post(order).close();
    }

    try (Socket last = post(order)) {
      until(() -> port.counters().abandoned.sum() == 3);
      activateShop();
      assertAccepted(last);
    }

    assertThat(executedInAll()).containsExactly(order);
  }

  @Test
  void anOrderIsNotExecutedIfItsClientGivesUpWhileTheMemberRefusesConnections() throws IOException {
    router.setActive(Optional.of(new Backend(new InetSocketAddress(LOOPBACK, FreePorts.one()), 7)));
    post(order(10)).close();
    until(() -> port.counters().connectFailures.sum() > 0);

    activateShop();

    assertThat(executedInAll()).isEmpty();
  }

  @Test
  void anOrderIsNotExecutedIfTheProxyLearnsOfTheMemberBeforeItHasReadTheClose() throws IOException {
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    try (Socket client = new Socket(LOOPBACK, port.address().getPort())) {
      until(() -> loop.submit(port::connections).get() == 1);
      loop.execute(resumed::join);
      write(client, order(50_000));
    } finally {
      activateShop();
      resumed.complete(true);
    }

    assertThat(executedInAll()).isEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  void onlyTheAwaitedOrdersAreExecutedAfterAPauseOfTheProxy() throws IOException {
    activateShop();
    Socket pooledAndAbandoned = new Socket(LOOPBACK, port.address().getPort());
    Socket pooled = new Socket(LOOPBACK, port.address().getPort());
    until(() -> port.counters().routed.sum() == 2);
    CompletableFuture<Boolean> paused = new CompletableFuture<>();
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    loop.execute(() -> {
      paused.complete(true);
      resumed.join();
    });
    paused.join();

    for (int attempt = 1; attempt <= 40; attempt++) {
      post(order(10)).close();
    }
    write(pooledAndAbandoned, order(20));
    pooledAndAbandoned.close();
    write(pooled, order(30));
    try (pooled;
        Socket last = post(order(40))) {
      resumed.completeOnTimeout(true, 1_100, TimeUnit.MILLISECONDS);
      assertAccepted(pooled);
      assertAccepted(last);
    }

    assertThat(executedInAll()).extracting(body -> body.length).containsExactlyInAnyOrder(30, 40);
  }

  @Test
  void aLargeOrderIsDroppedOrArrivesIntact() throws IOException {
    post(order(8 << 20)).close();
    until(() -> port.counters().abandoned.sum() == 1);
    byte[] awaited = order(9 << 20);

    try (Socket client = post(awaited)) {
      activateShop();
      assertAccepted(client);
    }

    assertThat(executedInAll()).singleElement().matches(body -> Arrays.equals(body, awaited));
  }

  @Test
  void aHalfCloseIsResetDuringAHoldAndServedOtherwise() throws IOException {
    try (Socket held = post(order(1))) {
      held.shutdownOutput();
      assertThatThrownBy(held.getInputStream()::read).isInstanceOf(SocketException.class);
    }
    activateShop();

    try (Socket prompt = post(order(2))) {
      prompt.shutdownOutput();
      assertAccepted(prompt);
    }

    assertThat(executedInAll()).containsExactly(order(2));
  }

  @Test
  void anUploadBeyondTheMemoryIsResetAndFreesIt() throws IOException {
    try (Socket upload = new Socket(LOOPBACK, port.address().getPort())) {
      byte[] piece = new byte[1 << 20];
      assertThatThrownBy(
              () -> {
                for (long sent = 0; sent < 4L * HeldRequest.MEMORY_BYTES; sent += piece.length) {
                  upload.getOutputStream().write(piece);
                }
              })
          .isInstanceOf(SocketException.class);
    }

    try (Socket next = post(order(1 << 20))) {
      until(() -> loop.submit(port::connections).get() == 1);
      activateShop();
      assertAccepted(next);
    }
    assertThat(port.counters().overflowed.sum()).isOne();
  }

  private static byte[] order(int bytes) {
    byte[] body = new byte[bytes];
    new Random(bytes).nextBytes(body);
    return body;
  }

  private Socket post(byte[] order) throws IOException {
    Socket client = new Socket(LOOPBACK, port.address().getPort());
    write(client, order);
    return client;
  }

  private static void write(Socket client, byte[] order) throws IOException {
    String head = "POST / HTTP/1.1\r\nHost: shop\r\nConnection: close\r\nContent-Length: ";
    client.getOutputStream().write((head + order.length + "\r\n\r\n").getBytes(UTF_8));
    client.getOutputStream().write(order);
  }

  private void activateShop() {
    router.setActive(Optional.of(new Backend(shop.getAddress(), 9)));
  }

  private static void assertAccepted(Socket client) throws IOException {
    assertThat(client.getInputStream().readAllBytes()).asString(UTF_8).startsWith("HTTP/1.1 204");
  }

  /** The server executes an order before it closes the connection that has brought it. */
  private List<byte[]> executedInAll() {
    until(() -> loop.submit(port::connections).get() == 0);
    return executed;
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30)).until(condition);
  }
}
