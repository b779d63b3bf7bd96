package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code baton proxy} in front of members that send their one-letter ID to each client. */
@Timeout(180)
final class ProxyCommandTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();
  private final Map<String, ServerSocket> services = new HashMap<>();
  private LiveCluster cluster;
  private int port;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--to replicas, actives or passives",
    "--max-connections 0, must be at least 1",
    "--http nowhere, --http:",
    "--max-lag 5, require --to passives",
    "--to actives --fallback-to-active, require --to passives",
    "--drain-timeout 1s, require --to passives",
    "--to passives --max-lag -1, must not be negative",
    "--to actives --slot 1, cannot be combined"
  })
  void rejectsInvalidOptions(String options, String message) throws IOException {
    // With a port that is in use, a proxy that accepts the options exits instead of running
    // forever.
    ServerSocket taken = new ServerSocket(0, 1, LOOPBACK);
    resources.add(taken);
    String address = "127.0.0.1:" + taken.getLocalPort();

    CommandRun run =
        CommandRun.of(
            "proxy g --listen %s -e %s %s".formatted(address, address, options).split(" "));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  void balancesOverThePassivesWithinTheLagLimit() throws IOException {
    createGroup(Mode.MODE_ACTIVE_PASSIVE);
    join("a").group().position(100);
    join("b").group().position(95);
    Agent lagging = join("c");
    lagging.group().position(50);
    startProxy("--to passives --max-lag 10 --fallback-to-active --drain-timeout 100ms");
    eventually(() -> reached().equals("b"));

    try (Socket open = connect()) {
      assertThat(open.getInputStream().read()).isEqualTo('b');
      lagging.group().position(100);
      eventually(() -> reached().equals("bc"));
      assertThat(cluster.baton("drain g b").code()).isZero();
      assertThatThrownBy(() -> open.getInputStream().read()).isInstanceOf(SocketException.class);
    }
    assertThat(reached()).isEqualTo("c");

    services.get("c").close();
    eventually(() -> reached().equals("a"));
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  void balancesOverAllActivesAndSkipsOneThatRefusesConnections() throws IOException {
    createGroup(Mode.MODE_ALL_ACTIVE);
    join("a");
    join("b");
    join("c");
    startProxy("--to actives");
    eventually(() -> reached().equals("abc"));

    services.get("b").close();
    eventually(() -> reached().equals("ac"));
    assertThat(cluster.baton("drain g a").code()).isZero();
    eventually(() -> reached().equals("c"));
  }

  private void createGroup(Mode mode) throws IOException {
    cluster = new LiveCluster();
    resources.add(cluster);
    cluster.createGroup("g", mode);
  }

  private Agent join(String id) throws IOException {
    ServerSocket service = new ServerSocket(0, 50, LOOPBACK);
    services.put(id, service);
    resources.add(service);
    new Thread(() -> serve(service, id)).start();
    return cluster.join("g", id, agent -> agent.address("127.0.0.1:" + service.getLocalPort()));
  }

  private static void serve(ServerSocket service, String id) {
    try {
      while (true) {
        Socket client = service.accept();
        new Thread(() -> respond(client, id)).start();
      }
    } catch (IOException closed) {
      // The test has stopped the service.
    }
  }

  private static void respond(Socket client, String id) {
    try (client) {
      client.getOutputStream().write(id.charAt(0));
      var _ = client.getInputStream().readAllBytes();
    } catch (IOException reset) {
      // The proxy has closed the connection.
    }
  }

  private void startProxy(String options) throws IOException {
    port = FreePorts.one();
    Thread proxy =
        new Thread(() -> cluster.baton("proxy g --listen 127.0.0.1:" + port + " " + options));
    proxy.start();
    resources.add(
        0,
        () -> {
          proxy.interrupt();
          proxy.join();
        });
    await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> connect().close());
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(LOOPBACK, port);
    socket.setSoTimeout(60_000);
    return socket;
  }

  /** Returns the sorted IDs of the members that six simultaneous connections reach. */
  private String reached() throws IOException {
    Set<String> ids = new TreeSet<>();
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      sockets.add(connect());
      ids.add(Character.toString(NamedService.nameAt(sockets.get(i))));
    }
    for (Socket socket : sockets) {
      socket.close();
    }
    return String.join("", ids);
  }
}
