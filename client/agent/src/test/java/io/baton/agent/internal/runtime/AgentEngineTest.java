package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Readiness;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.base.LastShutdownHook;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.definition.ListenerAdapter;
import io.baton.agent.internal.definition.RoleRequirement;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.runtime.ManualThreads.Behavior;
import io.baton.agent.internal.settings.GroupDefaults;
import io.baton.agent.internal.witness.WitnessSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the engine retries a failed input or effect of the core after a short delay, and never
 * immediately.
 */
class AgentEngineTest {
  private static final long MILLI = 1_000_000L;

  private final AtomicLong millis = new AtomicLong(1_000);
  private final AgentClock clock =
      new AgentClock() {
        @Override
        public long nanos() {
          return millis.get() * MILLI;
        }

        @Override
        public AgentInstant reading() {
          if (clockFails) {
            throw new StackOverflowError("injected failure");
          }
          return new AgentInstant(nanos(), 0);
        }
      };
  private final AsyncLog log = new AsyncLog(Thread::new);
  private final DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log);
  private final LoopbackNetwork network = new LoopbackNetwork();
  private final ManualThreads io = new ManualThreads();
  private final AtomicInteger inputs = new AtomicInteger();
  private final ManualThreads observers = new ManualThreads();
  private final ManualThreads others = new ManualThreads();
  private boolean clockFails;
  private SharedRuntime runtime;
  private AgentWiring wiring;
  private AgentEngine engine;

  @BeforeEach
  void start() {
    network.serve(FakeCoordinator.withoutNetwork(2_000), io, message -> {}, message -> {});
    RuntimeThreads threads = new RuntimeThreads(io, others, others, others, observers);
    runtime = new SharedRuntime(clock, log, watchdog, threads, network, (end, wait) -> {});
    wiring = new AgentWiring(settings(), runtime, null);
    engine = wiring.engine();
    engine.afterInput(inputs::incrementAndGet);
  }

  private static AgentSettings settings() {
    HealthSettings.NamedCheck check =
        new HealthSettings.NamedCheck("check", () -> {}, CheckSettings.DEFAULT);
    GroupSettings group =
        new GroupSettings(
            "g",
            "m",
            ListenerAdapter.NO_OP,
            false,
            null,
            () -> true,
            "",
            Map.of(),
            ReportedLocation.UNKNOWN,
            Readiness.READY,
            false,
            new HealthSettings(
                List.of(check), Map.of(), null, spec -> false, false, HealthSettings.CHILD_PROCESS),
            null,
            null,
            RoleRequirement.NONE,
            Duration.ZERO,
            Duration.ZERO);
    return new AgentSettings(
        List.of("nowhere:1"),
        List.of(group),
        GroupDefaults.of("m"),
        null,
        true,
        WitnessSettings.NONE,
        Duration.ZERO,
        Duration.ofSeconds(5),
        false,
        false,
        lease -> {},
        false,
        LastShutdownHook.Timing.NEVER,
        null,
        "",
        null);
  }

  @AfterEach
  void stop() {
    network.closePermanently();
    log.close();
  }

  /**
   * Advances the clock by the given milliseconds, fires the alarms that are due, and returns the
   * number of inputs that the core received.
   */
  private int inputsAfter(long wait) {
    inputs.set(0);
    millis.addAndGet(wait);
    watchdog.wakeDue();
    return inputs.get();
  }

  private void startQuietly() {
    wiring.start();
    io.runAll();
    assertThat(inputsAfter(10)).isZero();
  }

  @Test
  void ticksTheCoreShortlyAfterAFailedInput() {
    startQuietly();
    assertThatThrownBy(() ->
            engine.drive((core, now) -> {
              throw new IllegalStateException("injected failure");
            }))
        .hasMessage("injected failure");
    assertThat(inputsAfter(9)).isZero();
    assertThat(inputsAfter(1)).isOne();
  }

  @Test
  void onlyOneCallbackThreadWaitsForTheLock() throws InterruptedException {
    startQuietly();
    AtomicInteger delivered = new AtomicInteger();
    Runnable submit = () -> engine.submitCallbackResult((core, now) -> delivered.incrementAndGet());
    Thread first = new Thread(submit);
    Thread second = new Thread(submit);

    AgentEngine lock = engine;
    synchronized (lock) {
      first.start();
      await().until(() -> first.getState() == Thread.State.BLOCKED);
      second.start();
      await().until(() -> !second.isAlive());
    }

    first.join();
    assertThat(delivered).hasValue(2);
  }

  @Test
  void redeliversACallbackResultThatTheCoreFailedOn() {
    startQuietly();
    AtomicInteger delivered = new AtomicInteger();
    engine.submitCallbackResult((core, now) -> {
      if (delivered.incrementAndGet() == 1) {
        throw new OutOfMemoryError("injected failure");
      }
    });
    assertThat(delivered).hasValue(1);
    assertThat(inputsAfter(10)).isOne();
    assertThat(delivered).hasValue(2);
    assertThat(inputsAfter(10)).isZero();
  }

  @Test
  void retriesASendThatTheExecutorRejected() {
    io.behavior(Behavior.REJECTING);
    wiring.start();
    io.behavior(Behavior.NORMAL);
    assertThat(io.runAll()).isFalse();
    assertThat(inputsAfter(10)).isOne();
    assertThat(io.runAll()).isTrue();
  }

  @Test
  void retriesAnObserverNotificationIfNoThreadWasAvailable() {
    List<String> delivered = new ArrayList<>();
    observers.behavior(Behavior.EXHAUSTED);
    engine.effects().observe((group, active) -> delivered.add(group));
    wiring.start();
    observers.behavior(Behavior.NORMAL);
    assertThat(inputsAfter(10)).isOne();
    observers.runAll();
    assertThat(delivered).containsExactly("g");
  }

  @Test
  void healthChecksStopEvenIfTheCoreFailsDuringClose() {
    startQuietly();
    clockFails = true;
    engine.close(AgentCore::close);
    clockFails = false;
    inputs.set(0);
    assertThat(observers.runAll()).as("a health check was pending").isTrue();
    assertThat(inputs).as("inputs from health checks").hasValue(0);
  }

  @Test
  void aStoppedEngineDoesNotResubscribeToLeaderWatches() {
    startQuietly();
    wiring.stop();
    KnownLeader another = new KnownLeader(1, "", List.of("elsewhere:1"));
    engine.drive((core, now) -> core.onLeaderHint(now, another));
    others.runAll();
    assertThat(runtime.leaderWatches().isEmpty()).isTrue();
  }

  /** The input does nothing, so the core still has overdue work afterwards. */
  @Test
  void anOverdueCoreDoesNotCauseABusyLoop() {
    startQuietly();
    millis.addAndGet(3_600_000);
    engine.drive((core, now) -> {});
    assertThat(inputsAfter(0)).isZero();
    assertThat(inputsAfter(1)).isOne();
  }
}
