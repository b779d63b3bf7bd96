package io.baton.coordinator.recorded;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.config.TestSources;
import io.baton.coordinator.launch.BuildVersion;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.logs.LogSetup;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.wiring.CoordinatorServer;
import io.baton.coordinator.wiring.RaftWiring;
import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.Coordinator;
import io.baton.testing.FreePorts;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs complete coordinators in this JVM, on existing data directories.
 *
 * <p>The directories store the addresses of the recording, which may belong to another process now.
 * Each coordinator advertises its recorded addresses, but listens on free ports, and connects to
 * its peers through the address overrides of {@link RaftConfig}.
 */
final class InProcessCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final int API = 0;
  private static final int HTTP = 1;
  private static final int RAFT = 2;

  private final Path directory;
  private final List<Coordinator> coordinators;
  private final Map<String, Integer> firstPorts;
  private final List<CoordinatorServer> servers = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();
  private final AtomicInteger leader = new AtomicInteger();

  /**
   * Configures the cluster, and starts nothing.
   *
   * @param directory contains each coordinator's data directory, under its id
   */
  InProcessCluster(Path directory, List<Coordinator> coordinators) {
    this.directory = directory;
    this.coordinators = coordinators;
    this.firstPorts =
        coordinators.stream().collect(toMap(Coordinator::getId, each -> FreePorts.consecutive(3)));
  }

  void start(String id) throws IOException, InterruptedException, InvalidSettingsException {
    ServerConfig config = config(id);
    CoordinatorServer server =
        new CoordinatorServer(
            config,
            raftConfig(id),
            ServerMode.CONFIGURED,
            BuildVersion.current(),
            this::onFault,
            LogSetup.apply(new LoggerContext(), config.log()));
    servers.add(server);
    server.start();
    channels.add(ManagedChannelBuilder.forTarget(address(id, API)).usePlaintext().build());
  }

  RaftConfig raftConfig(String id) throws InvalidSettingsException {
    RaftConfig raft = RaftWiring.of(config(id));
    return new RaftConfig(
        raft.clusterName(),
        raft.self(),
        raft.bindHost(),
        raft.bindPort(),
        raft.coordinators(),
        addresses(RAFT),
        addresses(API),
        raft.directory(),
        raft.elections(),
        raft.retention(),
        raft.preferences());
  }

  private ServerConfig config(String id) throws InvalidSettingsException {
    StringBuilder text = new StringBuilder("cluster: prod\ncoordinators:\n");
    for (Coordinator each : coordinators) {
      text.append(
          """
            - id: %s
              api: {bind: "%s", advertise: "%s"}
              http: {bind: "%s", advertise: "%s"}
              raft: {bind: "%s", advertise: "%s"}
          """
              .formatted(
                  each.getId(),
                  address(each.getId(), API),
                  each.getApiAddress(),
                  address(each.getId(), HTTP),
                  each.getHttpAddress(),
                  address(each.getId(), RAFT),
                  each.getRaftAddress()));
    }
    Map<String, String> flags =
        Map.of("node.id", id, "node.data-dir", directory.resolve(id).toString());
    return ConfigLoader.load(TestSources.of(text.toString(), Map.of(), flags, id)).config();
  }

  private Map<String, String> addresses(int port) {
    return firstPorts.keySet().stream().collect(toMap(id -> id, id -> address(id, port)));
  }

  private String address(String id, int port) {
    return "127.0.0.1:" + (Objects.requireNonNull(firstPorts.get(id)) + port);
  }

  private IllegalStateException onFault(String message, @Nullable Throwable cause) {
    IllegalStateException fault = new IllegalStateException(message, cause);
    faults.add(fault);
    return fault;
  }

  /** Tries the running coordinators in turn until one serves the call, and returns its response. */
  <Q, A> A askLeader(MethodDescriptor<Q, A> method, Q request) {
    return await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(25))
        .failFast(() -> assertThat(faults).isEmpty())
        .ignoreException(StatusRuntimeException.class)
        .until(() -> ask(method, request), Objects::nonNull);
  }

  private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
    try {
      return ClientCalls.blockingUnaryCall(
          channels.get(leader.get() % channels.size()),
          method,
          CallOptions.DEFAULT.withDeadlineAfter(10, TimeUnit.SECONDS),
          request);
    } catch (StatusRuntimeException e) {
      leader.incrementAndGet();
      throw e;
    }
  }

  /** Stops the coordinators together, and fails if one of them had a fatal error before. */
  @Override
  public void close() {
    List<Throwable> earlier = List.copyOf(faults);
    channels.forEach(ManagedChannel::shutdownNow);
    CompletableFuture.allOf(
            servers.stream()
                .map(server -> CompletableFuture.runAsync(server::stop, InProcessCluster::inThread))
                .toArray(CompletableFuture<?>[]::new))
        .join();
    assertThat(earlier).as("fatal errors").isEmpty();
  }

  private static void inThread(Runnable task) {
    new Thread(task, "stop").start();
  }
}
