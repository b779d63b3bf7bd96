package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.AsyncRoleListener;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.ReportableException;
import io.baton.agent.Role;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.metrics.AgentMetrics;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.ForcedStop;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Report;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how a release appears in gRPC messages, logs and metrics, and how it affects health checks.
 */
final class ReleaseRuntimeTest extends AgentWithCoordinator {
  private static final String GROUP = "orders";

  private long epoch;

  private Agent active(AgentBuilder builder) {
    Agent agent = builder.start();
    await().until(() -> !joins().isEmpty());
    epoch = coordinator.grant(GROUP);
    await().until(() -> coordinator.hasReceivedStarted(epoch));
    return agent;
  }

  private Stream<Report> reports() {
    return coordinator.received().stream()
        .filter(AgentMessage::hasReport)
        .map(AgentMessage::getReport);
  }

  private static double stops(SimpleMeterRegistry registry, String kind) {
    return registry.get("baton.agent.stops").tag("kind", kind).functionCounter().count();
  }

  private static AsyncRoleListener stoppingWith(CompletionStage<?> stop) {
    return new AsyncRoleListener() {
      @Override
      public CompletionStage<?> onActive(Lease lease) {
        return CompletableFuture.completedStage(null);
      }

      @Override
      public CompletionStage<?> onPassive(Lease lease, Cause cause) {
        return stop;
      }
    };
  }

  @Test
  void aMemberThatIsReleasingIsNotActiveAndItsStopCountsAsClean() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (Agent agent = active(builder())) {
      new AgentMetrics(agent).bindTo(registry);
      AgentEngine engine = ((RunningAgent) agent).engine();

      agent
          .group()
          .runIfActive(lease -> {
            coordinator.requestRelease(GROUP, true);
            await().until(() -> !engine.groups().get(GROUP).snapshot().isActive());
            assertThat(lease.isValid()).isTrue();
            assertThat(lease.demoteDeadline()).isEqualTo(Duration.ofSeconds(30));
            assertThat(engine.groups().get(GROUP).snapshot().stopping()).isTrue();
            assertThat(registry.get("baton.agent.active").gauge().value()).isZero();
            assertThat(agent.group().owns(0)).isFalse();
          });

      await().until(() -> stops(registry, "clean") == 1);
      assertThat(stops(registry, "forced")).isZero();
      assertThat(coordinator.lastJoin().getHandlesReleaseRequests()).isTrue();
      assertThat(reports()).allMatch(Report::getHandlesReleaseRequests);
    }
  }

  @Test
  void aForcedStopExceptionIsReportedCountedAndLoggedWithoutAStackTrace() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    CompletionStage<?> killed =
        CompletableFuture.completedStage(null)
            .thenRun(() -> {
              throw new ForcedStopException("killed");
            });
    try (LoggedLines log = new LoggedLines();
        Agent agent = active(builder().listener(stoppingWith(killed)))) {
      new AgentMetrics(agent).bindTo(registry);

      coordinator.requestRelease(GROUP, true);

      await().until(() -> coordinator.hasReceivedStopped(epoch) && !leaseWarnings(log).isEmpty());
      assertThat(reports().flatMap(report -> report.getForcedList().stream()))
          .extracting(ForcedStop::getDetail)
          .containsOnly("killed");
      assertThat(stops(registry, "forced")).isOne();
      assertThat(leaseWarnings(log)).singleElement().asString().endsWith("forced stop: killed");
      assertThat(log.hasWarning(leaseWarnings(log).get(0), "killed")).isFalse();
      assertThat(agent.problem()).isEmpty();
    }
  }

  /** The log also has the warnings of other tests' agents whose work outlasts their close. */
  private List<String> leaseWarnings(LoggedLines log) {
    return log.warnings().stream().filter(line -> line.contains("epoch=" + epoch)).toList();
  }

  @Test
  void aFailureIsReportedAsALapseOfAFailedService() {
    RecordingListener listener = new RecordingListener();
    try (Agent agent = active(builder().listener(listener))) {
      agent.group(GROUP).fail("exit code 137");

      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(listener.calls()).endsWith("passive FAILED");
      assertThat(reports().flatMap(report -> report.getLapsedList().stream()))
          .isNotEmpty()
          .allMatch(lapse -> lapse.getCause() == LapseCause.LAPSE_CAUSE_LOST)
          .allMatch(lapse -> lapse.getServiceFailed() && lapse.getDetail().equals("exit code 137"));
    }
  }

  @Test
  void checksWhileActiveDoNotCountDuringAReleaseAndCountAgainAfterAnAbort() {
    AtomicBoolean up = new AtomicBoolean(true);
    AgentBuilder checked =
        builder()
            .checksWhileActive(true)
            .check(
                "port",
                () -> {
                  if (!up.get()) {
                    throw new ReportableException("connection refused");
                  }
                },
                CheckSettings.DEFAULT.every(Duration.ofMillis(10)).thresholds(1, 1));
    try (Agent agent = active(checked)) {
      agent
          .group()
          .runIfActive(lease -> {
            coordinator.requestRelease(GROUP, true);
            await().until(() -> agent.group().role() == Role.PASSIVE);
            up.set(false);
            long before = coordinator.keepAlives();
            await().until(() -> coordinator.keepAlives() > before);
            assertThat(coordinator.readiness())
                .noneMatch(message -> message.startsWith("UNHEALTHY"));

            coordinator.requestRelease(GROUP, false);
            awaitReadiness("UNHEALTHY check port: connection refused");
          });
    }
  }

  @Test
  void aCloseTimeoutIsLoggedBeforeCloseReturns() {
    CompletableFuture<Void> stop = new CompletableFuture<>();
    try (LoggedLines log = new LoggedLines()) {
      active(builder().listener(stoppingWith(stop)).closeTimeout(Duration.ofMillis(200))).close();

      assertThat(log.warnings())
          .anyMatch(line -> line.startsWith("close() timed out") && line.contains("group orders"));
      assertThat(coordinator.received())
          .noneMatch(message -> message.hasClose() || message.hasLeave());
    } finally {
      stop.complete(null);
    }
    // The agent runs until its work has stopped, and must not log into a later test.
    await().until(() -> coordinator.received().stream().anyMatch(message -> message.hasClose()));
  }

  @Test
  void aCommandOfTheSpecIsRunByTheGivenRunner() {
    coordinator.specChecks(
        io.baton.proto.v1.Check.newBuilder()
            .setName("ping")
            .setIntervalMillis(10)
            .setTimeoutMillis(2_000)
            .setCommand(io.baton.proto.v1.CommandCheck.newBuilder().addAllArgv(List.of("a", "b")))
            .build());
    AgentBuilder builder =
        builder()
            .allowSpecCommands(true)
            .specCommandRunner(argv ->
                () -> {
                  throw new ReportableException("ran " + argv);
                });
    try (Agent agent = builder.start()) {
      awaitReadiness("UNHEALTHY check spec/ping: ran [a, b]");
      assertThat(agent.problem()).isPresent();
    }
  }
}
