package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static io.baton.cli.NamedService.nameAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.cli.output.ProcessStreams;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a real HAProxy with the shipped configuration, in front of two services that also respond
 * while they are passive. The system property {@code haproxy} selects another executable.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires(Need.HAPROXY)
@Timeout(180)
final class HaproxyTest {
  private static final String HAPROXY = System.getProperty("haproxy", "haproxy");

  /** Covers one periodic update after the first update. */
  private static final Duration TWO_UPDATES = Duration.ofSeconds(7);

  @TempDir Path directory;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private LiveCluster cluster;
  private Process haproxy;
  private String configuration;
  private int port;

  @BeforeEach
  void open() throws IOException {
    cluster = new LiveCluster();
    resources.push(cluster);
    cluster.createGroup("jobs", Mode.MODE_ACTIVE_PASSIVE);
    port = FreePorts.one();
    configuration =
        Files.readString(Path.of("../../deploy/src/main/dist/examples/haproxy.cfg"))
            .replace("bind :8080", "bind 127.0.0.1:" + port)
            .replace("/run/haproxy/baton.sock", path("worker"));
    tolerateSlowChecks();
    join('a');
    join('b');
    assertThat(configuration).doesNotContain("10.0.0.", ":8080");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  @Test
  void reloadsSendNoConnectionToThePassiveMember() throws Exception {
    startHaproxy();
    Set<Character> reached = ConcurrentHashMap.newKeySet();
    inBackground(() -> {
      while (!Thread.currentThread().isInterrupted()) {
        reached.add(nameAt(port));
      }
    });
    for (int i = 0; i < 10; i++) {
      reload();
    }
    assertThat(reached).contains('a').doesNotContain('b');
  }

  @Test
  void aConnectionFromBeforeAReloadDoesNotStayWithTheFormerActiveMember() throws Exception {
    startHaproxy();
    startUpdater("");
    Socket open = connect();
    reload();
    switchOver();
    eventually(() -> nameAt(open) == '-');
  }

  @Test
  void withTheMasterSocketConnectionsSurviveReloadsUntilTheSwitchover() throws Exception {
    configuration = configuration.replaceAll("(?m)^ *hard-stop-after.*", "");
    startHaproxy();
    Socket oldest = connect();
    reload();
    Socket old = connect();
    reload();
    startUpdater(" --master-socket " + path("master"));
    assertStaysOpen(oldest);
    assertThat(log()).isEmpty();

    switchOver();

    eventually(() -> nameAt(oldest) == '-' && nameAt(old) == '-');
  }

  @Test
  void serversWithOtherNamesAreReportedAndLeftToTheHealthChecks() throws Exception {
    configuration = configuration.replace("server node-", "server web-");
    startHaproxy();
    Socket open = connect();
    startUpdater("");
    assertStaysOpen(open);
    eventually(() -> log().contains("no server named node-a, node-b"));
  }

  @Test
  void neitherAChangedNorAnUnchangedAddressIsAnError() throws Exception {
    configuration = configuration.replace("node-b 127.0.0.1", "node-b 127.0.0.2");
    startHaproxy();
    startUpdater("");
    switchOver();
    await()
        .during(TWO_UPDATES)
        .atMost(Duration.ofMinutes(1))
        .failFast(() -> assertThat(log()).isEmpty())
        .until(() -> log().isEmpty());
  }

  @Test
  void reportsAnActiveMemberInMaintenanceAndAWrongMasterSocket() throws Exception {
    startHaproxy();
    assertThat(send("disable server jobs/node-a")).isBlank();
    startUpdater(" --master-socket " + path("worker"));
    eventually(() -> log().contains("is not HAProxy's master socket"));
    startUpdater("");
    eventually(() -> log().contains("jobs/node-a is in maintenance"));
  }

  /** Keeps a stall of the test's JVM from failing a health check, which closes connections. */
  private void tolerateSlowChecks() {
    configuration =
        configuration.replace("timeout connect 1s", "timeout connect 1s\n timeout check 30s");
  }

  private static void assertStaysOpen(Socket open) {
    await().during(TWO_UPDATES).atMost(Duration.ofMinutes(1)).until(() -> nameAt(open) == 'a');
  }

  private void join(char name) throws IOException {
    NamedService service = new NamedService(name, "127.0.0.1", 0);
    resources.push(service);
    String id = "node-" + name;
    String address = "127.0.0.1:" + service.port();
    int http = FreePorts.one();
    cluster.join("jobs", id, agent -> agent.address(address).http("127.0.0.1:" + http));
    configuration =
        configuration.replaceAll(
            id + " \\S+ check port \\d+", id + " " + address + " check port " + http);
  }

  private void startHaproxy() throws IOException {
    Files.writeString(directory.resolve("cfg"), configuration);
    haproxy =
        new ProcessBuilder(HAPROXY, "-W", "-db", "-S", path("master"), "-f", path("cfg"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    resources.push(() -> {
      List<ProcessHandle> workers = haproxy.descendants().toList();
      haproxy.destroyForcibly().waitFor();
      workers.forEach(ProcessHandle::destroyForcibly);
    });
    awaitHealthChecks();
  }

  private void awaitHealthChecks() {
    eventually(() -> {
      String statistics = send("show stat");
      return statistics.contains("L7OK") && statistics.contains("DOWN");
    });
  }

  private void reload() throws Exception {
    String before = workerPid();
    // The master ignores the signal while it is still busy with the previous reload.
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          String current = workerPid();
          if (current.equals(before)) {
            new ProcessBuilder("sh", "-c", "kill -USR2 " + haproxy.pid()).start().waitFor();
          }
          return !current.isEmpty() && !current.equals(before);
        });
    awaitHealthChecks();
  }

  private String workerPid() {
    return send("show info").lines().filter(line -> line.startsWith("Pid:")).findAny().orElse("");
  }

  private String send(String command) {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path("worker")))) {
      Channels.newOutputStream(channel).write((command + "\n").getBytes(StandardCharsets.UTF_8));
      return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException starting) {
      return "";
    }
  }

  private void startUpdater(String options) {
    PrintStream out = new PrintStream(log, true, StandardCharsets.UTF_8);
    Main cli =
        new Main(new ProcessStreams(out, out, InputStream.nullInputStream(), false, Map.of()));
    String line =
        "lb haproxy jobs -e " + cluster.endpoint() + " --socket " + path("worker") + options;
    inBackground(() -> cli.run(line.split(" ")));
  }

  private void inBackground(Runnable task) {
    Thread thread = new Thread(task);
    thread.start();
    resources.push(() -> {
      thread.interrupt();
      thread.join();
    });
  }

  private void switchOver() {
    assertThat(cluster.baton("drain jobs node-a").code()).isZero();
    eventually(() -> nameAt(port) == 'b');
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    resources.push(socket);
    assertThat(nameAt(socket)).isEqualTo('a');
    return socket;
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  private String log() {
    return log.toString(StandardCharsets.UTF_8);
  }
}
