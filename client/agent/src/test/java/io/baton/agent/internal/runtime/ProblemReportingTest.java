package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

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
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the reason why a member cannot become active has the same text in {@link
 * Agent#problem}, in the log, and in the report to the cluster, which {@code baton members} shows
 * in its NOTE column.
 */
@Timeout(60)
@Tag(Tier.SLOW)
final class ProblemReportingTest {
  private static final String AT_ONE_FRAME = " at Orders.open:7 (see the member's log)";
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

  private void awaitReported(Agent agent, String readiness, String reason) {
    await()
        .untilAsserted(() -> {
          assertThat(coordinator.lastReadiness()).isEqualTo(readiness + " " + reason);
          assertThat(agent.problem()).contains("group orders: " + reason);
        });
  }

  private void awaitNoProblem(Agent agent) {
    await()
        .untilAsserted(() -> {
          assertThat(coordinator.lastReadiness()).isEqualTo("READY");
          assertThat(agent.problem()).isEmpty();
        });
  }

  @Test
  void reportsThatReadyWasNotCalled() {
    try (Agent agent = builder().start()) {
      awaitReported(agent, "SYNCING", "waiting for the service to call ready()");
      agent.group().ready();
      awaitNoProblem(agent);
      agent.group().unhealthy("");
      awaitReported(agent, "UNHEALTHY", "the service reported itself unhealthy");
      assertThat(log.warnings())
          .containsExactly("group orders: the service reported itself unhealthy");
    }
  }

  @Test
  void reportsAnOnActiveFailureUntilAStartSucceeds() {
    AtomicReference<@Nullable String> broken = new AtomicReference<>("port 80 is taken");
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            String reason = broken.get();
            if (reason != null) {
              throw withOneFrame(new IllegalStateException(reason));
            }
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    String expected = "could not be started: java.lang.IllegalStateException" + AT_ONE_FRAME;
    try (Agent agent = builder().listener(listener).readiness(Readiness.READY).start()) {
      awaitNoProblem(agent);
      coordinator.grant("orders");
      await().until(() -> coordinator.readiness().contains("UNHEALTHY " + expected));
      await().until(() -> log.hasWarning("group orders: onActive has failed", "port 80 is taken"));
      awaitReported(
          agent, "READY", expected); // a candidate again, but not yet started successfully

      broken.set(null);
      coordinator.grant("orders");
      awaitNoProblem(agent);
      assertThat(log.warnings())
          .containsExactly("group orders: onActive has failed", "group orders: " + expected);
    }
  }

  private static <T extends Exception> T withOneFrame(T failure) {
    failure.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("com.shop.Orders", "open", null, 7)});
    return failure;
  }

  @Test
  void theHealthEndpointFailsAfterFourFailedStarts() throws IOException {
    RoleListener broken =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            throw new IllegalStateException("port 80 is taken");
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    String http = "127.0.0.1:" + FreePorts.one();
    try (Agent agent = builder().listener(broken).readiness(Readiness.READY).http(http).start()) {
      awaitNoProblem(agent);
      for (int i = 0; i < 4; i++) {
        assertThat(statusOf("http://" + http + "/healthy")).isEqualTo(200);
        long epoch = coordinator.grant("orders");
        await().until(() -> coordinator.hasReceivedStopped(epoch));
      }

      assertThat(statusOf("http://" + http + "/healthy")).isEqualTo(503);
    }
  }

  private static int statusOf(String url) throws IOException {
    return ((HttpURLConnection) URI.create(url).toURL().openConnection()).getResponseCode();
  }

  @Test
  void reportsAnOnPassiveFailure() {
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {
            throw withOneFrame(new IllegalStateException("flush failed"));
          }
        };
    String expected = "onPassive failed: java.lang.IllegalStateException" + AT_ONE_FRAME;
    try (Agent agent = builder().listener(listener).readiness(Readiness.READY).start()) {
      awaitNoProblem(agent);
      long epoch = coordinator.grant("orders");
      await().until(() -> coordinator.hasReceivedStarted(epoch));
      coordinator.revoke("orders", io.baton.proto.v1.Cause.CAUSE_REVOKED);
      awaitReported(agent, "READY", expected);
      await().until(() -> log.hasWarning("group orders: onPassive has failed", "flush failed"));
    }
  }

  @Test
  void reportsAFailedCheck() {
    AtomicReference<@Nullable String> broken = new AtomicReference<>("connection refused");
    AgentBuilder builder =
        builder()
            .readiness(Readiness.READY)
            .check(
                "db",
                () -> {
                  String reason = broken.get();
                  if (reason != null) {
                    throw withOneFrame(new IOException(reason));
                  }
                },
                ONCE);
    try (Agent agent = builder.start()) {
      awaitReported(agent, "UNHEALTHY", "check db: java.io.IOException" + AT_ONE_FRAME);
      await().until(() -> log.hasWarning("check db has failed", "connection refused"));
      broken.set(null);
      awaitNoProblem(agent);
    }
  }

  @Test
  void reportsThatTheMemberIsDrained() {
    coordinator.drained = true;
    try (Agent agent = builder().readiness(Readiness.READY).start()) {
      await().until(() -> agent.problem().orElse("").equals("group orders: drained"));
      coordinator.drained = false;
      awaitNoProblem(agent);
    }
  }

  @Test
  void reportsWhyTheJoinWasRejected() {
    coordinator.refuseJoins(
        ErrorDetail.newBuilder()
            .setCode(ErrorCode.ERROR_CODE_NOT_FOUND)
            .setField("join.group")
            .setMessage("there is no group orders")
            .build());
    try (Agent agent = builder().readiness(Readiness.READY).start()) {
      String expected =
          "group orders: there is no group orders; check the name, or create it with: baton group"
              + " create orders";
      await().until(() -> agent.problem().orElse("").equals(expected));
      await().until(() -> log.warnings().contains(expected));
      coordinator.refuseJoins(null);
      awaitNoProblem(agent);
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
  void aMarginTooLongForTheTtlIsReportedAndMakesTheMemberUnhealthy() {
    try (Agent agent = builder().margin(Duration.ofHours(1)).readiness(Readiness.READY).start()) {
      awaitProblem(agent, "margin of 3600000 ms is too long", "TTL of 10000 ms", "raise the TTL");
      await().until(() -> coordinator.lastReadiness().startsWith("UNHEALTHY the margin"));
    }
  }

  @Test
  void aProgramThatManagesReadinessGetsNoAdviceAboutReadyOrDaemonThreads() {
    try (Agent agent = builder().readiness(Readiness.SYNCING).start()) {
      awaitReported(agent, "SYNCING", "the service is not ready");
      agent.group().ready();
      awaitNoProblem(agent);
      agent.group().syncing();
      awaitReported(agent, "SYNCING", "the service is not ready");
      agent.group().unhealthy("last line");
      await().until(() -> log.warnings().contains("group orders: last line"));
      assertThat(log.lines()).noneMatch(line -> line.contains("daemon threads"));
    }
  }

  @Test
  void reportsThatTheEndpointIsNotAnApiPort() throws Exception {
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
              .untilAsserted(() ->
                  assertThat(agent.problem())
                      .hasValueSatisfying(reason ->
                          assertThat(reason)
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
