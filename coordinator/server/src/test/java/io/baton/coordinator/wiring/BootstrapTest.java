package io.baton.coordinator.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.config.TestSources;
import io.baton.coordinator.disk.BootstrapOrder;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.logs.LogSetup;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapServiceGrpc;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.baton.tls.authority.Authority;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when complete coordinators, which run in this JVM, create a cluster. */
@Tag(Tier.SLOW)
final class BootstrapTest {
  private static final String WAITING = "waiting for a bootstrap or a restore";

  @TempDir Path directory;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, Node> running = new TreeMap<>();
  private String settings = "";

  private record Node(CoordinatorServer server, Thread starter, ManagedChannel channel) {}

  @AfterEach
  void stopAll() throws InterruptedException {
    for (Node node : running.values()) {
      node.starter().interrupt();
      node.starter().join();
      node.channel().shutdownNow();
      node.server().stop();
    }
    running.clear();
  }

  @Test
  void theOnlyCoordinatorObeysOneOrderAndWaitsAfterItsDiskIsLost() throws Exception {
    configure("n1");
    start("n1");
    awaitReason("n1", WAITING);
    assertThatThrownBy(() -> status("n1"))
        .hasMessageContainingAll("baton cluster bootstrap", "baton snapshot restore");

    assertThat(order("n1", false)).isTrue();

    GetStatusResponse status = awaitStatus("n1");
    assertThat(status.getConditions(0).getBackup().getDirectory())
        .isEqualTo(directory.resolve("n1/backups").toString());
    assertThat(status.getConditions(0).getBackup().getInDataDirectory()).isTrue();
    assertThat(order("n1", false)).isFalse();
    assertThat(BootstrapOrder.file(directory.resolve("n1"))).doesNotExist();

    stopAll();
    DurableFiles.deleteTree(directory.resolve("n1"));
    start("n1");

    awaitReason("n1", WAITING);
  }

  @Test
  void theBackupOfAnEarlierClusterMakesAnOrderNeedForce() throws Exception {
    configure("n1");
    Path backups = Files.createDirectories(directory.resolve("n1/backups"));
    Path backup = Files.createFile(backups.resolve("prod-n1-1f-20270102T000000Z.backup"));
    Files.createFile(backups.resolve("prod-n1-ff-20270101T000000Z.backup"));
    start("n1");
    awaitReason("n1", WAITING);

    assertThatThrownBy(() -> order("n1", false))
        .hasMessageContainingAll("FAILED_PRECONDITION", backup.toString(), "--force");

    assertThat(order("n1", true)).isTrue();
    awaitStatus("n1");
  }

  @Test
  void oneOrderIsEnoughForAllCoordinatorsAndEndsWithItsCluster() throws Exception {
    configure("n1", "n2");
    start("n1");
    awaitReason("n1", "a response from n2");
    assertThat(order("n1", false)).isTrue();
    start("n2");
    awaitReason("n2", "\"status\":\"ready\"");

    stopAll();
    DurableFiles.deleteTree(directory.resolve("n1"));
    BootstrapOrder.give(Files.createDirectory(directory.resolve("n1")));
    start("n1");
    start("n2");
    awaitReason("n1", "lost its disk");
    assertThat(order("n1", true)).isFalse();

    stopAll();
    DurableFiles.deleteTree(directory.resolve("n2"));
    start("n1");
    start("n2");

    awaitReason("n1", WAITING);
    awaitReason("n2", WAITING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"accept", "prefer"})
  void aCoordinatorWithOptionalTlsFoundsNoCluster(String mode) throws Exception {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Path tls = directory.resolve("tls");
    Authority.create(directory.resolve("ca"), tomorrow)
        .issue("coordinator-n1", List.of("127.0.0.1"), tomorrow, tls);
    settings =
        "tls: {mode: %s, ca: %2$s/ca.crt, cert: %2$s/tls.crt, key: %2$s/tls.key}\n"
            .formatted(mode, tls);
    configure("n1");
    BootstrapOrder.give(Files.createDirectory(directory.resolve("n1")));

    assertThatThrownBy(launch("n1")::get).hasMessageContaining("would make every client an admin");
  }

  private void configure(String... ids) {
    List.of(ids).forEach(id -> ports.put(id, FreePorts.consecutive(3)));
  }

  private void start(String id) throws Exception {
    var _ = launch(id);
  }

  private FutureTask<CoordinatorServer> launch(String id) throws Exception {
    String entry =
        "  - {id: %s, api: '127.0.0.1:%d', http: '127.0.0.1:%d', raft: '127.0.0.1:%d'}\n";
    String text =
        ports.keySet().stream()
            .map(each -> entry.formatted(each, port(each), port(each) + 1, port(each) + 2))
            .collect(Collectors.joining("", "cluster: prod\ncoordinators:\n", settings));
    Map<String, String> flags = Map.of("node.data-dir", directory.resolve(id).toString());
    ServerConfig config = ConfigLoader.load(TestSources.of(text, Map.of(), flags, id)).config();
    CoordinatorServer server =
        new CoordinatorServer(
            config,
            RaftWiring.of(config),
            ServerMode.CONFIGURED,
            "test",
            IllegalStateException::new,
            LogSetup.apply(new LoggerContext(), config.log()));
    FutureTask<CoordinatorServer> startup =
        new FutureTask<>(() -> {
          server.start();
          return server;
        });
    Thread starter = Thread.ofPlatform().start(startup);
    ManagedChannel channel =
        ManagedChannelBuilder.forAddress("127.0.0.1", port(id)).usePlaintext().build();
    running.put(id, new Node(server, starter, channel));
    return startup;
  }

  private int port(String id) {
    return ports.get(id);
  }

  private boolean order(String id, boolean force) {
    return BootstrapServiceGrpc.newBlockingStub(running.get(id).channel())
        .bootstrap(BootstrapRequest.newBuilder().setForce(force).build())
        .getOrdered();
  }

  private GetStatusResponse status(String id) {
    return AdminServiceGrpc.newBlockingStub(running.get(id).channel())
        .getStatus(GetStatusRequest.getDefaultInstance());
  }

  private GetStatusResponse awaitStatus(String id) {
    return patiently()
        .ignoreException(StatusRuntimeException.class)
        .until(() -> status(id), Objects::nonNull);
  }

  private void awaitReason(String id, String reason) {
    patiently()
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(readiness(id)).contains(reason));
  }

  private String readiness(String id) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(id) + 1)) {
      socket.getOutputStream().write("GET /ready HTTP/1.0\r\n\r\n".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static ConditionFactory patiently() {
    return await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(50));
  }
}
