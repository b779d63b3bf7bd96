package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.proto.v1.AgentMessage;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests shutdown in the orders that occur in real services, such as exiting from a callback or
 * closing the runtime before its agents.
 */
@Timeout(120)
class CloseTest {
  private static final int SERVICE_EXIT_CODE = 7;

  private FakeCoordinator coordinator;

  @BeforeEach
  void start() throws Exception {
    coordinator = new FakeCoordinator(60_000);
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  private static AgentBuilder member(String endpoint) {
    return Agent.builder().endpoints(endpoint).group("g").member("m").readiness(Readiness.READY);
  }

  private long grantOnceJoined() {
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
    return coordinator.grant("g");
  }

  // ------------------------------------------------------------------ the service calls
  // System.exit

  /**
   * A service that calls {@code System.exit} in the callback or task that its second argument
   * names.
   */
  static final class ExitingService implements RoleListener {
    private final String place;

    private ExitingService(String place) {
      this.place = place;
    }

    public static void main(String[] args) throws InterruptedException {
      Agent agent =
          member(args[0])
              .listener(new ExitingService(args[1]))
              .closeTimeout(Duration.ofHours(1))
              .start();
      if (args[1].equals("task")) {
        agent.group().runWhileActive(lease -> System.exit(SERVICE_EXIT_CODE));
      }
      Thread.currentThread().join();
    }

    private void exitIn(String here) {
      if (here.equals(place)) {
        System.exit(SERVICE_EXIT_CODE);
      }
    }

    @Override
    public void onActive(Lease lease) {
      exitIn("onActive");
    }

    @Override
    public void onPassive(Cause cause) {
      exitIn("onPassive");
    }
  }

  /**
   * The shutdown hook closes the agent, which waits for callbacks. The exiting callback waits for
   * the hook in turn, so waiting for it would deadlock.
   */
  @ParameterizedTest
  @ValueSource(strings = {"onActive", "onPassive", "task"})
  @Tag(Tier.SLOW)
  void doesNotWaitForACallbackThatCallsSystemExit(String place) throws Exception {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ExitingService.class.getName(),
                coordinator.address(),
                place)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      long epoch = grantOnceJoined();
      if (place.equals("onPassive")) {
        await().atMost(Duration.ofSeconds(60)).until(() -> coordinator.hasReceivedStarted(epoch));
        coordinator.revoke("g", io.baton.proto.v1.Cause.CAUSE_SWITCHOVER);
      }
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("the process exited").isTrue();
      assertThat(process.exitValue()).isEqualTo(SERVICE_EXIT_CODE);
    } finally {
      process.destroyForcibly();
    }
  }

  // ------------------------------------------------------------------ the runtime is closed first

  @Test
  void closingTheRuntimeClosesItsAgents() throws Exception {
    RecordingListener listener = new RecordingListener();
    AgentRuntime runtime = new AgentRuntime();
    Agent agent = member(coordinator.address()).listener(listener).runtime(runtime).start();
    long epoch = grantOnceJoined();
    Lease lease = agent.group().awaitActive(Duration.ofSeconds(30)).orElseThrow();

    runtime.close();

    assertThat(lease.isValid()).isFalse();
    assertThat(listener.calls()).containsExactly("active " + epoch, "passive CLOSING");
    agent.close();
  }

  // ------------------------------------------------------------------ no warnings or leaks

  /** Collects the warnings that gRPC writes to {@code java.util.logging}. */
  private static final class GrpcWarnings extends Handler {
    private final Logger grpc = Logger.getLogger("io.grpc");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    GrpcWarnings() {
      grpc.addHandler(this);
    }

    @Override
    public void publish(LogRecord line) {
      if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
        lines.add(line.getMessage());
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      grpc.removeHandler(this);
    }
  }

  /**
   * {@code shutdownNow()} interrupts the threads of a pool, which then close their agents with the
   * interrupt flag set.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closingRightAfterStartLogsNoGrpcWarnings(boolean interrupted) throws Exception {
    FakeCoordinator gone = new FakeCoordinator(60_000);
    String unreachable = gone.address();
    gone.close();
    GrpcWarnings warnings = new GrpcWarnings();
    for (int i = 0; i < Size.of(3, 30); i++) {
      for (String endpoint : List.of(coordinator.address(), unreachable)) {
        Agent agent = member(endpoint).start();
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
        agent.close();
        assertThat(Thread.interrupted()).isEqualTo(interrupted);
      }
    }
    warnings.close();
    assertThat(warnings.lines).isEmpty();
  }

  @Test
  void aChannelThatIsRequestedAfterTheCloseLogsNoGrpcWarnings() {
    AgentRuntime runtime = new AgentRuntime();
    runtime.close();
    GrpcWarnings warnings = new GrpcWarnings();
    var channel = ((SharedRuntime) runtime).channels().channelTo(coordinator.address());
    warnings.close();
    assertThat(channel.isShutdown()).isTrue();
    assertThat(warnings.lines).isEmpty();
  }

  @Test
  void aSharedRuntimeKeepsNoWatchesOfClosedAgents() {
    try (AgentRuntime runtime = new AgentRuntime()) {
      for (int i = 0; i < Size.of(5, 50); i++) {
        member(coordinator.address()).runtime(runtime).start().close();
      }
      await().until(() -> ((SharedRuntime) runtime).leaderWatches().isEmpty());
    }
  }
}
