package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests connections through a real proxy port, to backends that respond with their names. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Tier.SLOW)
final class TcpProxyTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ProxyTarget ACTIVE = new ProxyTarget.Active(0);

  private final AtomicReference<@Nullable GroupListener> group = new AtomicReference<>();
  private final StubGroupWatch watch = new StubGroupWatch();
  private TcpProxy proxy;

  @BeforeEach
  void open() throws IOException {
    proxy =
        new TcpProxy(
            listener -> {
              group.set(listener);
              return watch;
            },
            ACTIVE,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            TIMEOUT,
            100);
  }

  @AfterEach
  void close() {
    proxy.close();
  }

  private void setActive(long epoch, String address) {
    TreeMap<Integer, ActiveMember> actives = new TreeMap<>();
    if (!address.isEmpty()) {
      actives.put(0, new ActiveMember(0, epoch, "m" + epoch, address, Map.of(), true));
    }
    watch.latest = new GroupSnapshot("jobs", epoch, true, 1, actives, new TreeMap<>());
    Objects.requireNonNull(group.get()).changed(watch.latest);
  }

  private void setReleasing(long epoch, String address) {
    ActiveMember holder = new ActiveMember(0, epoch, "m" + epoch, address, Map.of(), true);
    watch.latest =
        new GroupSnapshot(
            "jobs",
            epoch,
            true,
            1,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(Map.of(0, holder)));
    Objects.requireNonNull(group.get()).changed(watch.latest);
  }

  /**
   * A backend that reads a line as the request, and responds with its name followed by the request.
   */
  private record Service(ServerSocket socket, String name) implements AutoCloseable {
    static Service start(String name) throws IOException {
      Service service =
          new Service(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), name);
      Thread thread = new Thread(service::serve, name);
      thread.setDaemon(true);
      thread.start();
      return service;
    }

    private void serve() {
      while (true) {
        try (Socket client = socket.accept()) {
          String request =
              new BufferedReader(
                      new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                  .readLine();
          client.getOutputStream().write((name + " " + request).getBytes(StandardCharsets.UTF_8));
        } catch (IOException closed) {
          return;
        }
      }
    }

    String address() {
      return "127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private String send(String text) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
      socket.getOutputStream().write((text + "\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "broken: " + e.getMessage();
    }
  }

  @Test
  void routesToTheActiveMemberWithoutLeakingConnections() throws IOException {
    try (Service one = Service.start("one");
        Service two = Service.start("two")) {
      setActive(7, one.address());
      for (int i = 0; i < 20; i++) {
        assertThat(send("hello")).isEqualTo("one hello");
      }
      setActive(9, two.address());
      assertThat(send("hello")).isEqualTo("two hello");
    }
    await().atMost(TIMEOUT).until(() -> proxy.connections() == 0);
  }

  @Test
  void holdsANewConnectionUntilTheHandoverCompletes() throws Exception {
    CompletableFuture<String> early = CompletableFuture.supplyAsync(() -> send("hello"));
    await().atMost(TIMEOUT).until(() -> proxy.connections() == 1);
    setActive(7, "");
    try (Service one = Service.start("one")) {
      setActive(9, one.address());
      assertThat(early.get()).isEqualTo("one hello");
    }
  }

  @Test
  void aReleaseHoldsNewConnectionsAndAnAbortResumesWithoutClosingAny() throws Exception {
    try (Service one = Service.start("one");
        Socket open = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
      setActive(7, one.address());
      open.getOutputStream().write("before".getBytes(StandardCharsets.UTF_8));
      await().atMost(TIMEOUT).until(() -> proxy.connections() == 2);

      setReleasing(7, one.address());
      CompletableFuture<String> held = CompletableFuture.supplyAsync(() -> send("hello"));
      await().atMost(TIMEOUT).until(() -> proxy.connections() == 3);
      open.getOutputStream().write(" during".getBytes(StandardCharsets.UTF_8));

      setActive(7, one.address());
      open.getOutputStream().write(" after".getBytes(StandardCharsets.UTF_8));
      open.shutdownOutput();
      assertThat(open.getInputStream()).hasContent("one before during after");
      assertThat(held.get()).isEqualTo("one hello");
    }
  }

  @Test
  void reroutesAConnectionFromADeadMemberToTheNextOne() throws Exception {
    String deadAddress;
    try (Service dead = Service.start("dead")) {
      deadAddress = dead.address();
    }
    setActive(7, deadAddress);
    CompletableFuture<String> early = CompletableFuture.supplyAsync(() -> send("hello"));
    await().atMost(TIMEOUT).until(() -> proxy.connections() > 0);
    try (Service one = Service.start("one")) {
      setActive(9, one.address());
      assertThat(early.get()).isEqualTo("one hello");
    }
  }

  @Test
  void reportsAnInvalidAdvertisedAddress() {
    setActive(7, "http://somewhere/x");
    assertThat(proxy.problem())
        .hasValueSatisfying(message -> assertThat(message).contains("m7", "/x"));
  }

  @Test
  void thePortIsClosedUntilTheGroupIsKnown() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      StubGroupWatch freesThePort =
          new StubGroupWatch() {
            @Override
            public Optional<GroupSnapshot> await(Duration timeout) {
              assertThatCode(taken::close).doesNotThrowAnyException();
              return Optional.of(latest);
            }
          };
      InetSocketAddress address = (InetSocketAddress) taken.getLocalSocketAddress();
      try (TcpProxy late = new TcpProxy(listener -> freesThePort, ACTIVE, address, TIMEOUT, 100)) {
        assertThat(late.port()).isEqualTo(address.getPort());
      }
    }
  }

  @Test
  void needsARestartOnceAnErrorHasEndedThePollingOfTheLag() throws IOException {
    AtomicInteger polls = new AtomicInteger();
    ProxyTarget.LagSource lags =
        () -> {
          if (polls.getAndIncrement() > 0) {
            throw new NoClassDefFoundError("a failure in the poller");
          }
          return Map.of();
        };
    ProxyTarget passives = new ProxyTarget.Passives(lags, OptionalLong.empty(), false, TIMEOUT);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    try (TcpProxy failing = new TcpProxy(listener -> watch, passives, any, TIMEOUT, 100)) {
      int http = FreePorts.one();
      failing.serveStatus(
          new InetSocketAddress(any.getAddress(), http), OptionalInt.empty(), line -> {});
      await().atMost(TIMEOUT).until(failing::isBroken);
      URLConnection live =
          URI.create("http://127.0.0.1:" + http + "/live").toURL().openConnection();
      assertThat(((HttpURLConnection) live).getResponseCode()).isEqualTo(503);
    }
    assertThat(proxy.isBroken()).isFalse();
  }

  @Test
  void reportsAPortThatIsInUseAndClosesTheWatch() {
    StubGroupWatch newWatch = new StubGroupWatch();
    InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port());

    assertThatThrownBy(
            () -> new TcpProxy(listener -> newWatch, ACTIVE, taken, TIMEOUT, 100).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(":" + proxy.port());
    assertThat(newWatch.closed).isTrue();
  }
}
