package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AsyncRoleListener;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.internal.clock.BootTime;
import io.baton.agent.internal.clock.SuspendAwareClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.definition.ListenerAdapter;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs a complete agent on one thread in simulated time, with clocks, thread pools and a network
 * that the test controls.
 *
 * <p>After each step, the agent is compared with the coordinator's view: once the lease could be
 * granted to another member, the agent must not be active, and {@code onPassive} must have been
 * called.
 */
final class GuardFixture {
  private static final long MILLI = 1_000_000L;
  private static final long TTL_MILLIS = 2_000;
  private static final String GROUP = "g";

  final ManualThreads io = new ManualThreads();
  final ManualThreads callbacks = new ManualThreads();
  final ManualThreads urgent = new ManualThreads();
  final ManualThreads blocking = new ManualThreads();
  final ManualThreads observers = new ManualThreads();
  private final List<ManualThreads> pools = List.of(io, callbacks, urgent, blocking, observers);
  final LoopbackNetwork network;
  final FakeCoordinator coordinator = FakeCoordinator.withoutNetwork(TTL_MILLIS);
  private final SplittableRandom random;
  private final DeadlineWatchdog watchdog;
  private final SharedRuntime runtime;
  private final Agent agent;
  private final SuspendAwareClock clock;

  // The machine's clocks, in nanoseconds
  private long monotonic = 1_000 * MILLI;
  private long slept;
  private long paused;
  private long wallClockOffset;
  private final long bootStep;
  private boolean clockFails;
  private boolean clockWasDisturbed;

  private boolean stackOverflows;
  private boolean inCheck;

  /**
   * The time that the agent may take, after the machine resumes, to detect the suspension and find
   * a thread.
   */
  private long noticeMillis = 400;

  // The coordinator's view, in true time
  private final Map<Long, Long> received = new HashMap<>();
  private long joinReceivedAt;
  private long coveredUntil = Long.MIN_VALUE;
  private long wokeAt = Long.MIN_VALUE;

  boolean watchdogHangs;

  // Service state
  boolean listenerThrows;
  Runnable whenPassive = () -> {};
  private final List<Long> activeEpochs = new ArrayList<>();

  /** The epochs whose onPassive has not succeeded, and may therefore be repeated. */
  private final List<Long> failedStops = new ArrayList<>();

  private boolean paired = true;
  private final Queue<CompletableFuture<Void>> pendingCallbacks = new ArrayDeque<>();

  /**
   * Starts the agent.
   *
   * @param bootStepMillis the resolution of the clock that detects suspensions
   */
  GuardFixture(long seed, LoopbackNetwork network, AsyncLog log, long bootStepMillis) {
    this.random = new SplittableRandom(seed);
    this.bootStep = bootStepMillis * MILLI;
    this.network = network;
    network.serve(coordinator, io, this::received, this::onResponse);
    BootTime wall = new BootTime.WallTime(() -> (monotonic + slept + wallClockOffset) / MILLI);
    clock = new SuspendAwareClock(() -> monotonic, new SimulatedBootTime(), wall, line -> {});
    watchdog = new DeadlineWatchdog(clock, log);
    RuntimeThreads threads = new RuntimeThreads(io, callbacks, urgent, blocking, observers);
    runtime =
        new SharedRuntime(clock, log, watchdog, threads, network, (end, millis) -> run(millis));
    agent =
        RunningAgent.start(
            AgentSettings.of(
                "nowhere:1",
                GROUP,
                ListenerAdapter.of(new Service()),
                false,
                Duration.ofSeconds(5),
                runtime));
  }

  /** Simulates the Linux boot clock, with injected failures. */
  private final class SimulatedBootTime implements BootTime {
    @Override
    public long nanos() throws IOException {
      if (stackOverflows && !inCheck && random.nextInt(4) == 0) {
        throw new StackOverflowError("injected failure");
      }
      if (clockFails) {
        throw new IOException("Transport endpoint is not connected");
      }
      return (monotonic + slept) / bootStep * bootStep;
    }

    @Override
    public long toleranceNanos() {
      return bootStep + 20 * MILLI;
    }
  }

  // ------------------------------------------------------------------ time

  void clockFails(boolean enabled) {
    clockWasDisturbed = true;
    clockFails = enabled;
  }

  /**
   * Sets whether reading the clock may throw {@code StackOverflowError}. The test's own checks are
   * exempt.
   */
  void stackOverflows(boolean enabled) {
    stackOverflows = enabled;
    noticeMillis = 1_000; // some ticks fail, and each failure is followed by a delay
  }

  private long trueNow() {
    return monotonic + slept + paused;
  }

  void suspend(long millis) {
    clockWasDisturbed = true;
    slept += millis * MILLI;
    wokeAt = trueNow();
  }

  /**
   * Simulates a hypervisor that pauses the machine with all of its clocks, and corrects the wall
   * clock afterwards.
   */
  void pauseByHost(long millis) {
    clockWasDisturbed = true;
    paused += millis * MILLI;
    wallClockOffset += millis * MILLI;
    wokeAt = trueNow();
  }

  void setWall(long millis) {
    clockWasDisturbed = true;
    wallClockOffset += millis * MILLI;
  }

  void run(long millis) {
    for (long end = monotonic + millis * MILLI; monotonic < end; ) {
      monotonic += random.nextLong(1, 20) * MILLI;
      step();
    }
  }

  private void step() {
    try {
      if (!watchdogHangs) {
        watchdog.wakeDue();
      }
    } catch (StackOverflowError e) {
      // The real watchdog's threads also continue after an error.
    }
    for (int returning = pendingCallbacks.size(); returning > 0; returning--) {
      pendingCallbacks.remove().complete(null);
    }
    while (pools.stream().filter(ManualThreads::runAll).count() > 0) {
      // A task may have submitted work to another pool.
    }
    inCheck = true;
    check();
    inCheck = false;
  }

  // ------------------------------------------------------------------ the coordinator's view

  private void received(AgentMessage message) {
    if (message.hasKeepAlive()) {
      received.put(message.getKeepAlive().getNumber(), trueNow());
    } else if (message.hasJoin()) {
      joinReceivedAt = trueNow();
    }
  }

  private void onResponse(CoordinatorMessage message) {
    if (message.hasAck()) {
      cover(received.getOrDefault(message.getAck().getNumber(), Long.MIN_VALUE / 2));
    } else if (message.hasJoinAnswer()) {
      cover(joinReceivedAt);
    }
  }

  private void cover(long from) {
    coveredUntil = Math.max(coveredUntil, from + TTL_MILLIS * MILLI);
  }

  private void check() {
    assertThat(paired).as("callbacks are paired").isTrue();
    long now = trueNow();
    if (now >= coveredUntil) {
      boolean awake = now > wokeAt + noticeMillis * MILLI;
      if (awake || !stackOverflows) { // a stack overflow may delay the watchdog's first tick
        assertThat(agent.group(GROUP).lease()).as("the agent's lease after the TTL").isEmpty();
      }
      if (awake) {
        assertThat(activeEpochs).as("epochs without an onPassive after the TTL").isEmpty();
      }
    }
    if (!clockWasDisturbed) {
      assertThat(clock.reading().suspensions()).as("falsely detected suspensions").isZero();
    }
  }

  // ------------------------------------------------------------------ the service

  private final class Service implements AsyncRoleListener {
    @Override
    public CompletionStage<?> onActive(Lease lease) {
      activeEpochs.add(lease.epoch());
      return callbackResult();
    }

    @Override
    public CompletionStage<?> onPassive(Lease lease, Cause cause) {
      whenPassive.run();
      // Recorded, because the agent would swallow an assertion error.
      paired &= activeEpochs.remove(lease.epoch()) || failedStops.remove(lease.epoch());
      failedStops.add(lease.epoch());
      return callbackResult().thenRun(() -> failedStops.remove(lease.epoch()));
    }

    private CompletionStage<?> callbackResult() {
      if (listenerThrows && random.nextBoolean()) {
        throw new StackOverflowError("injected listener failure");
      }
      CompletableFuture<Void> later = new CompletableFuture<>();
      pendingCallbacks.add(later);
      return later;
    }
  }

  boolean isActive() {
    return agent.group(GROUP).lease().isPresent();
  }

  /** Grants the slot if it is free, as a real coordinator would. */
  void grant() {
    if (coordinator.isFree(GROUP)) {
      coordinator.grant(GROUP);
    }
  }

  // ------------------------------------------------------------------ shutdown

  /** Closes the runtime before the agent, as a dependency injection container may do. */
  void shutDown() {
    runtime.close();
    assertThat(activeEpochs).as("epochs without an onPassive after close").isEmpty();
    agent.close();
  }
}
