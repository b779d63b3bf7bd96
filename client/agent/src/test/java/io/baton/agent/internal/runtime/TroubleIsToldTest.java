package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.health.CheckSettings;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the reason why a member cannot become active has the same text in {@link
 * Agent#problem}, in the log, and in the report to the cluster, which {@code baton members} shows
 * in its NOTE column.
 */
@Timeout(60)
final class TroubleIsToldTest {
  private static final CheckSettings ONCE =
      new CheckSettings(Duration.ofMillis(10), Duration.ofSeconds(5), 1, 1);

  private final LoggedLines log = new LoggedLines();
  private FakeCoordinator coordinator;

  @BeforeEach
  void start() throws IOException {
    coordinator = new FakeCoordinator(10_000);
  }

  @AfterEach
  void stop() {
    coordinator.close();
    log.close();
  }

  private AgentBuilder builder() {
    return Agent.builder().endpoints(coordinator.address()).group("orders").member("a");
  }

  private void awaitTold(Agent agent, String readiness, String why) {
    await()
        .untilAsserted(
            () -> {
              assertThat(coordinator.lastReadiness()).isEqualTo(readiness + " " + why);
              assertThat(agent.problem()).contains("group orders: " + why);
            });
  }

  private void awaitAllWell(Agent agent) {
    await()
        .untilAsserted(
            () -> {
              assertThat(coordinator.lastReadiness()).isEqualTo("READY");
              assertThat(agent.problem()).isEmpty();
            });
  }

  @Test
  void thatReadyWasForgotten() {
    try (Agent agent = builder().start()) {
      awaitTold(agent, "SYNCING", "waiting for the service to call ready()");
      agent.ready();
      awaitAllWell(agent);
      agent.unhealthy();
      awaitTold(agent, "UNHEALTHY", "the service reported itself unhealthy");
      assertThat(log.warnings())
          .containsExactly("group orders: the service reported itself unhealthy");
    }
  }

  @Test
  void whatOnActiveThrewUntilAStartSucceeds() {
    AtomicReference<@Nullable String> broken = new AtomicReference<>("port 80 is taken");
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            String why = broken.get();
            if (why != null) {
              throw new IllegalStateException(why);
            }
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    String told = "could not be started: java.lang.IllegalStateException: port 80 is taken";
    try (Agent agent = builder().listener(listener).readiness(Readiness.READY).start()) {
      awaitAllWell(agent);
      coordinator.grant("orders");
      await().until(() -> coordinator.readiness().contains("UNHEALTHY " + told));
      await().until(() -> log.warned("group orders: " + told, "port 80 is taken"));
      awaitTold(agent, "READY", told); // a candidate again, but not yet started successfully

      broken.set(null);
      coordinator.grant("orders");
      awaitAllWell(agent);
      assertThat(log.warnings()).containsExactly("group orders: " + told);
    }
  }

  @Test
  void whatOnPassiveThrew() {
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {
            throw new IllegalStateException("flush failed");
          }
        };
    String told = "onPassive failed: java.lang.IllegalStateException: flush failed";
    try (Agent agent = builder().listener(listener).readiness(Readiness.READY).start()) {
      awaitAllWell(agent);
      long epoch = coordinator.grant("orders");
      await().until(() -> coordinator.heardStarted(epoch));
      agent.resign();
      awaitTold(agent, "READY", told);
      await().until(() -> log.warned("group orders: " + told, "flush failed"));
    }
  }

  @Test
  void whatACheckFailedWith() {
    AtomicReference<@Nullable String> broken = new AtomicReference<>("connection refused");
    AgentBuilder builder =
        builder()
            .readiness(Readiness.READY)
            .check(
                "db",
                () -> {
                  String why = broken.get();
                  if (why != null) {
                    throw new IOException(why);
                  }
                },
                ONCE);
    try (Agent agent = builder.start()) {
      awaitTold(agent, "UNHEALTHY", "check db: connection refused");
      await()
          .until(
              () -> log.warned("group orders: check db: connection refused", "connection refused"));
      broken.set(null);
      awaitAllWell(agent);
    }
  }

  @Test
  void thatAnOperatorHasDrainedIt() {
    coordinator.drained = true;
    try (Agent agent = builder().readiness(Readiness.READY).start()) {
      await().until(() -> agent.problem().orElse("").equals("group orders: drained"));
      coordinator.drained = false;
      awaitAllWell(agent);
    }
  }

  @Test
  void whyTheGroupDoesNotTakeIt() {
    coordinator.refuseJoins(
        ErrorDetail.newBuilder()
            .setCode(ErrorCode.ERROR_CODE_NOT_FOUND)
            .setField("join.group")
            .setMessage("there is no group orders")
            .build());
    try (Agent agent = builder().readiness(Readiness.READY).start()) {
      String told =
          "group orders: there is no group orders; check the name, or create it with: baton group"
              + " create orders";
      await().until(() -> agent.problem().orElse("").equals(told));
      await().until(() -> log.warnings().contains(told));
      coordinator.refuseJoins(null);
      awaitAllWell(agent);
    }
  }

  private void awaitProblem(Agent agent, String... parts) {
    await().untilAsserted(() -> assertThat(agent.problem().orElse("")).contains(parts));
    String problem = agent.problem().orElseThrow();
    await().until(() -> log.warnings().contains(problem));
  }

  @Test
  void aDuplicateMemberIdIsReportedWithTheRemedy() {
    coordinator.refuseJoins(
        ErrorDetail.newBuilder()
            .setCode(ErrorCode.ERROR_CODE_ALREADY_EXISTS)
            .setField("member")
            .setMessage("member a of group orders is alive in another process")
            .build());
    try (Agent agent = builder().start()) {
      awaitProblem(agent, "alive in another process", "Give each instance its own member id");
    }
  }

  @Test
  void unreachableCoordinatorsAreReportedWithTheEndpointsAndWhatToCheck() {
    AgentBuilder builder = builder();
    String endpoint = coordinator.address();
    coordinator.close();
    try (Agent agent = builder.start()) {
      awaitProblem(
          agent, "no coordinator responds at " + endpoint, "are running", "that the endpoints are");
    }
  }

  @Test
  void aMarginThatCannotWorkWithTheTtlIsReportedAndTheMemberIsNoCandidate() {
    try (Agent agent = builder().margin(Duration.ofHours(1)).readiness(Readiness.READY).start()) {
      awaitProblem(agent, "margin of 3600000 ms is too long", "TTL of 10000 ms", "raise the TTL");
      await().until(() -> coordinator.lastReadiness().startsWith("UNHEALTHY the margin"));
    }
  }

  @Test
  void aProgramThatManagesReadinessGetsNoAdviceAboutReadyOrDaemonThreads() {
    try (Agent agent = builder().readiness(Readiness.SYNCING).start()) {
      awaitTold(agent, "SYNCING", "the service is not ready");
      agent.ready();
      awaitAllWell(agent);
      agent.syncing();
      awaitTold(agent, "SYNCING", "the service is not ready");
      agent.unhealthy("last line");
      await().until(() -> log.warnings().contains("group orders: last line"));
      assertThat(log.lines()).noneMatch(line -> line.contains("daemon threads"));
    }
  }

  @Test
  void thatTheEndpointIsNoApiPort() throws Exception {
    HttpServer http =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.start();
    Server raft = // a gRPC server without the session service
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new HealthStatusManager().getHealthService())
            .build()
            .start();
    try {
      for (int port : new int[] {http.getAddress().getPort(), raft.getPort()}) {
        try (Agent agent =
            Agent.builder().endpoints("127.0.0.1:" + port).group("g").member("a").start()) {
          await()
              .untilAsserted(
                  () ->
                      assertThat(agent.problem())
                          .hasValueSatisfying(
                              why ->
                                  assertThat(why)
                                      .startsWith("no coordinator responds at 127.0.0.1:" + port)
                                      .endsWith("; is this the API port?")));
          await().until(() -> log.warnings().contains(agent.problem().orElse("")));
        }
      }
    } finally {
      http.stop(0);
      raft.shutdownNow().awaitTermination();
    }
  }
}
