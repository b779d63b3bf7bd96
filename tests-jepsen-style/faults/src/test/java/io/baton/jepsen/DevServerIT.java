package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.ShardListener;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code baton server --dev} from the distribution with real agents. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Timeout(300)
final class DevServerIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Disables Netty's native transport, because macOS and Windows have no epoll. */
  private static final String NO_NATIVE_TRANSPORT =
      "-Dio.grpc.netty.shaded.io.netty.transport.noNative=true"
          + " -Dorg.apache.ratis.thirdparty.io.netty.transport.noNative=true";

  private static final ShardListener IDLE =
      new ShardListener() {
        @Override
        public void onAssigned(List<Lease> leases) {}

        @Override
        public void onRevoked(List<Lease> leases, Cause cause) {}
      };

  private final int port = FreePorts.consecutive(3);
  private final String endpoint = "127.0.0.1:" + port;
  private final List<ChildProcess> processes = new ArrayList<>();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    processes.stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
  }

  @Test
  void createsAGroupOnFirstJoinAndGrantsHigherEpochsAfterARestart() throws Exception {
    ChildProcess server = devServer();
    try (Agent agent = member("jobs", "a").start()) {
      Lease first = agent.group().awaitActive(TIMEOUT).orElseThrow();
      HeldLock lock = agent.group().locks().tryLock("report").orElseThrow();

      server.kill9();
      devServer();

      Await.until("a new lease", TIMEOUT, () -> epochOf(agent) > first.epoch());
      assertThat(first.isHeld()).isFalse();
      assertThat(lock.isValid()).isFalse();
      try (HeldLock next = agent.group().locks().tryLock("report").orElseThrow()) {
        assertThat(next.epoch()).isGreaterThan(lock.epoch());
      }
    }
  }

  @Test
  void aSubscriptionFollowsItsAgentToARestartedServer() throws Exception {
    ChildProcess server = devServer();
    try (Agent agent = member("jobs", "a").start();
        GroupWatch watch = agent.group().subscribe()) {
      Await.until("a holder", TIMEOUT, () -> watch.ownerOf(0).isPresent());
      long first = watch.ownerOf(0).orElseThrow().epoch();

      server.kill9();
      devServer();

      Await.until(
          "the new lease",
          TIMEOUT,
          () -> watch.ownerOf(0).filter(holder -> holder.epoch() > first).isPresent());
      assertThat(watch.isBroken()).isFalse();
    }
  }

  @Test
  void aShardListenerGetsAShardedGroup() throws Exception {
    devServer();
    try (Agent agent = member("orders", "a").shards(IDLE).start()) {
      Await.until("all slots", TIMEOUT, () -> agent.group().leases().size() == 16);
      assertThat(command("group describe orders")).contains("mode: sharded");
      try (Agent second = member("orders", "b").shards(IDLE).start()) {
        Await.until("a share of the slots", TIMEOUT, () -> !second.group().leases().isEmpty());
        new OperatorShell(
                Path.of(System.getProperty("baton.home")),
                directory,
                Map.of("BATON_ENDPOINTS", endpoint))
            .awaitStatusOk();
      }
    }
  }

  @Test
  void anAgentNeverMovesBetweenARealClusterAndADevelopmentServer() throws Exception {
    ChildProcess real = realServer("first");
    try (Agent realAgent = member("jobs", "a").start()) {
      awaitProblem(realAgent, "baton group create jobs");
      real.kill9();
      ChildProcess dev = devServer();
      awaitProblem(realAgent, "check the endpoints");

      try (Agent devAgent = member("jobs", "b").start()) {
        assertThat(devAgent.group().awaitActive(TIMEOUT)).isPresent();
        dev.kill9();
        realServer("second");
        awaitProblem(devAgent, "check the endpoints");
        assertThat(List.of(realAgent, devAgent)).noneMatch(Agent::isConnected);
      }
    }
  }

  @Test
  void aReinstalledClusterFailsTheLivenessOfMembersAndWatches() throws Exception {
    ChildProcess first = realServer("first");
    String http = "127.0.0.1:" + FreePorts.one();
    try (Agent agent = member("jobs", "a").createGroup(Map.of()).http(http).start();
        GroupWatch watch = GroupWatch.builder().endpoints(endpoint).group("jobs").open()) {
      assertThat(agent.group().awaitActive(TIMEOUT)).isPresent();
      assertThat(watch.await(TIMEOUT)).isPresent();
      first.kill9();
      Await.until("the lease to end", TIMEOUT, () -> passes(http, "/passive"));
      assertThat(passes(http, "/live")).isTrue();

      realServer("second");
      Await.until("/live to fail", TIMEOUT, () -> !passes(http, "/live"));
      assertThat(List.of("/passive", "/healthy")).noneMatch(path -> passes(http, path));
      assertThat(agent.isBroken()).isTrue();
      Await.until("a broken watch", TIMEOUT, watch::isBroken);
    }
  }

  private static boolean passes(String address, String path) {
    try {
      URI uri = URI.create("http://" + address + path);
      return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode() == 200;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void groupsOfEveryModeCanBeCreatedAndHaveLocks() throws Exception {
    devServer();
    for (String options :
        List.of("active-passive", "all-active", "n-active --slots 2", "sharded --slots 8")) {
      String mode = options.split(" ", -1)[0];
      assertThat(command("group create " + mode + " --mode " + options)).contains("(" + mode);
      try (Agent ready = member(mode, "a").shards(IDLE).start();
          Agent passive = member(mode, "b").shards(IDLE).readiness(Readiness.SYNCING).start();
          HeldLock lock = passive.group().locks().tryLock("report").orElseThrow()) {
        assertThat(passive.group().role()).isEqualTo(Role.PASSIVE);
        assertThat(lock.isValid()).isTrue();
        assertThat(ready.group().locks().tryLock("report")).isEmpty();
      }
    }
  }

  @Test
  void tryLockWaitsDuringAShortOutageAndFailsImmediatelyDuringALongOne() throws Exception {
    ChildProcess server = devServer();
    try (Agent agent = member("jobs", "a").start()) {
      assertThat(agent.group().awaitActive(TIMEOUT)).isPresent();
      server.kill9();

      assertThat(timeToFail(agent)).isGreaterThan(Duration.ofSeconds(3));
      assertThat(timeToFail(agent)).isLessThan(Duration.ofSeconds(1));
    }
  }

  @Test
  void anOccupiedPortFailsStartupAndSuggestsAFix() throws Exception {
    for (int offset = 0; offset < 3; offset++) {
      try (ServerSocket occupant =
          new ServerSocket(port + offset, 1, InetAddress.getLoopbackAddress())) {
        assertThat(run(1, "server --dev --api " + endpoint))
            .contains(":" + occupant.getLocalPort(), "three free consecutive ports with --api");
      }
    }
  }

  @Test
  void aProxyKeepsItsRouteAndFailsItsLivenessWhenItsClusterIsReplaced() throws Exception {
    ChildProcess server = realServer("first");
    int listen = FreePorts.one();
    String http = "127.0.0.1:" + FreePorts.one();
    Path log = directory.resolve("proxy.log");
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket service = new ServerSocket(0, 10, loopback);
        Agent agent =
            member("jobs", "a")
                .createGroup(Map.of())
                .address("127.0.0.1:" + service.getLocalPort())
                .start()) {
      assertThat(agent.group().awaitActive(TIMEOUT)).isPresent();
      start(
          log, "proxy", "jobs", "--listen", "127.0.0.1:" + listen, "--http", http, "-e", endpoint);
      Await.until("the proxy", TIMEOUT, () -> read(log).contains("proxying"));
      Await.until("its view", TIMEOUT, () -> passes(http, "/ready"));

      server.kill9();
      realServer("second");

      Await.until("the advice", TIMEOUT, () -> read(log).contains("only a restart helps"));
      assertThat(passes(http, "/live")).isFalse();
      service.setSoTimeout((int) TIMEOUT.toMillis());
      try (Socket client = new Socket(loopback, listen);
          Socket forwarded = service.accept()) {
        client.getOutputStream().write(7);
        assertThat(forwarded.getInputStream().read()).isEqualTo(7);
      }
    }
  }

  @Test
  void sidecarsAndWatchesExitWhenTheirClusterIsReplaced() throws Exception {
    ChildProcess server = realServer("first");
    Map<String, String> signsOfAView =
        Map.of(
            "proxy jobs --exit-if-broken --listen 127.0.0.1:" + FreePorts.consecutive(1),
            "there is no group",
            "lb haproxy jobs --exit-if-broken --socket " + directory.resolve("absent"),
            "does not exist",
            "watch jobs --snapshot -o json --timeout 90s",
            "\"revision\"");
    Map<Path, ChildProcess> clients = new HashMap<>();
    for (Map.Entry<String, String> each : signsOfAView.entrySet()) {
      Path log = Files.createTempFile(directory, "client", ".log");
      clients.put(log, start(log, (each.getKey() + " -e " + endpoint).split(" ", -1)));
      Await.until(each.getKey(), TIMEOUT, () -> read(log).contains(each.getValue()));
    }

    server.kill9();
    realServer("second");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(clients.keySet())
                .filteredOn(log -> clients.get(log).isAlive())
                .map(DevServerIT::read)
                .isEmpty());
    clients.forEach((log, client) -> {
      assertThat(client.process().exitValue()).isNotZero();
      assertThat(read(log)).contains("wrong cluster");
    });
  }

  private static Duration timeToFail(Agent agent) {
    long startNanos = System.nanoTime();
    assertThatThrownBy(() -> agent.group().locks().tryLock("report"))
        .isInstanceOf(LocksUnavailableException.class);
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private static long epochOf(Agent agent) {
    return agent.group().lease().map(Lease::epoch).orElse(0L);
  }

  private static void awaitProblem(Agent agent, String text) throws InterruptedException {
    Await.until(text, TIMEOUT, () -> agent.problem().orElse("").contains(text));
  }

  private AgentBuilder member(String group, String id) {
    return Agent.builder().endpoints(endpoint).group(group).member(id).readiness(Readiness.READY);
  }

  private ChildProcess devServer() throws IOException, InterruptedException {
    return server("server", "--dev", "--api", endpoint);
  }

  /** A real cluster with the same name, coordinator id and addresses as a development server. */
  private ChildProcess realServer(String name) throws IOException, InterruptedException {
    Path config = directory.resolve(name + ".yaml");
    Files.writeString(
        config,
        """
        cluster: dev
        node: {id: dev, data-dir: %s}
        coordinators:
          - {id: dev, api: "%s", http: "127.0.0.1:%d", raft: "127.0.0.1:%d"}
        """
            .formatted(directory.resolve(name), endpoint, port + 1, port + 2));
    Files.writeString(
        Files.createDirectories(directory.resolve(name)).resolve("baton.bootstrap"), "");
    return server("server", "--config", config.toString());
  }

  private ChildProcess server(String... arguments) throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "server", ".log");
    ChildProcess server = start(output, arguments);
    Await.until("the server to start", TIMEOUT, () -> read(output).contains("serving: "));
    return server;
  }

  private String command(String line) throws IOException, InterruptedException {
    return run(0, line + " --timeout " + TIMEOUT.toSeconds() + "s -e " + endpoint);
  }

  private String run(int exitCode, String line) throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "command", ".log");
    assertThat(start(output, line.split(" ", -1)).process().waitFor())
        .as(() -> read(output))
        .isEqualTo(exitCode);
    return read(output);
  }

  private ChildProcess start(Path output, String... arguments) {
    List<String> line = new ArrayList<>(List.of(System.getProperty("baton.home") + "/bin/baton"));
    line.addAll(List.of(arguments));
    ProcessBuilder command =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile());
    command
        .environment()
        .put(
            "BATON_JAVA_OPTS", NO_NATIVE_TRANSPORT + " -Xshare:auto -Djava.io.tmpdir=" + directory);
    ChildProcess process = ChildProcess.start("baton", command);
    processes.add(process);
    return process;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
