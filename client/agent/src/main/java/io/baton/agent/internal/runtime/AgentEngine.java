package io.baton.agent.internal.runtime;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.ErrorRecovery;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.dispatch.CallbackRun;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.dispatch.InterruptDispatcher;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.DriverRules;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.grpc.Status;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Drives an {@link AgentCore} under a single lock, which is this object's monitor. Any thread may
 * submit an input. The lock is held only for microseconds, because the core's effects are handed to
 * other threads or deferred until the lock is released. After every input, the watchdog's alarm is
 * set to the core's next wake-up time. {@link AgentWiring} connects the engine to the rest of the
 * agent.
 */
final class AgentEngine {
  /** What the agent's other parts do about an input. Called under the lock, unless noted. */
  interface Listener {
    /** Called after each input that has succeeded. */
    void afterInput(AgentCore core);

    /** Rebuilds what an {@link Error} may have left half done. */
    void repair();

    void groupJoined(GroupEngine group);

    void groupLeft(GroupEngine group);

    /** Called on a thread of gRPC, without the lock. */
    void streamClosed(Status status);
  }

  private final SharedRuntime runtime;
  private final Listener listener;
  private final AgentGroups groups = new AgentGroups();
  private final GroupAgenda agenda;
  private final EffectDispatcher effects;
  private final AgentCore core;
  private final DeadlineWatchdog.Alarm alarm;
  private final SerialExecutor housekeeping;
  private final Queue<BiConsumer<AgentCore, AgentInstant>> callbackResults =
      new ConcurrentLinkedQueue<>();

  /**
   * Whether a thread is waiting for the lock to deliver the callback results. The threads of other
   * callbacks leave theirs to it, and are free for the next call.
   */
  private final AtomicBoolean deliveryPending = new AtomicBoolean();

  private final Queue<Runnable> deferredActions = new ConcurrentLinkedQueue<>();
  private final InterruptDispatcher interrupts;
  private final GroupSubscriptions subscriptions;
  private final ErrorRecovery recovery;
  private Runnable afterInput = () -> {};
  private final boolean local;
  private volatile @Nullable BiConsumer<AgentCore, AgentInstant> closeAction;
  private boolean closeAccepted;
  private volatile @Nullable Handover handover;
  private volatile @Nullable String withdrawal;

  /** The first call of {@link #handOver}. Its time is from {@link System#nanoTime}. */
  private record Handover(long startNanos, long limitNanos) {}

  /**
   * Creates the core and the configured groups. Nothing runs before the first input.
   *
   * @param housekeeping runs the agent's own blocking tasks. The engine retries those that it drops
   */
  AgentEngine(
      AgentSettings settings,
      SharedRuntime runtime,
      AgentIdentity identity,
      SerialExecutor housekeeping,
      Listener listener) {
    this.runtime = runtime;
    this.listener = listener;
    this.housekeeping = housekeeping;
    this.recovery = new ErrorRecovery(runtime.errors(), runtime.log());
    this.local = settings.isLocal();
    this.interrupts = new InterruptDispatcher(runtime.urgent(), runtime.log());
    this.subscriptions = new GroupSubscriptions(runtime, housekeeping);
    settings.groups().forEach(group -> groups.add(new GroupEngine(this, runtime, group)));
    this.effects = new EffectDispatcher(new EffectInputs(), groups, runtime, settings);
    this.core =
        new AgentCore(
            identity.coreConfig(settings, groups.all()),
            // Only for jitter. Seeding it from the clock makes a run in simulated time repeatable.
            new SplittableRandom(runtime.clock().nanos()),
            new ObservedWork(groups),
            effects.connections(),
            effects);
    this.agenda = new GroupAgenda(core, effects, settings.defaults().surviveOutages());
    this.alarm = runtime.watchdog().alarm(this::wake);
  }

  /** Queries the core under the lock. */
  synchronized <T> T read(Function<AgentCore, T> query) {
    return query.apply(core);
  }

  /**
   * Sets an action that runs under the lock after each input. Must be called before the first one.
   */
  void afterInput(Runnable action) {
    afterInput = action;
  }

  /** See {@link io.baton.agent.Agent#withdraw}. A null reason ends the withdrawal. */
  void setWithdrawal(@Nullable String reason) {
    withdrawal = reason;
    for (GroupEngine group : groups.all()) {
      group.drive(group::setWithdrawal);
      group.resignIfWithdrawn();
    }
  }

  /** Returns why the service has withdrawn from all groups, or null if it has not. */
  @Nullable String withdrawal() {
    return withdrawal;
  }

  /**
   * Submits an input to the core. All inputs must go through this method. The alarm is set even if
   * the input fails, so the next tick completes the remaining work. The resulting messages are
   * passed to gRPC on the calling thread, once the lock has been released.
   */
  void drive(BiConsumer<AgentCore, AgentInstant> input) {
    try {
      driveLocked(input);
    } finally {
      effects.outbox().runQuickTasks();
      runDeferredActions();
    }
  }

  /** Submits an input to the core as {@link #drive} does, and returns the input's result. */
  <T> T driveAndGet(BiFunction<AgentCore, AgentInstant, T> input) {
    AtomicReference<T> result = new AtomicReference<>();
    drive((c, now) -> result.set(input.apply(c, now)));
    return Objects.requireNonNull(result.get());
  }

  private synchronized void driveLocked(BiConsumer<AgentCore, AgentInstant> input) {
    try {
      apply(input);
    } catch (RuntimeException | Error e) {
      recovery.onInputFailed(e);
      throw e;
    }
  }

  private void apply(BiConsumer<AgentCore, AgentInstant> input) {
    AgentInstant now = runtime.clock().reading();
    boolean failed = true;
    try {
      deliverCallbackResults(now);
      BiConsumer<AgentCore, AgentInstant> close = closeAction;
      if (close != null && !closeAccepted) {
        close.accept(core, now);
        closeAccepted = true;
      }
      input.accept(core, now);
      if (recovery.onInputSucceeded(now.nanos())) {
        repair(now);
      }
      failed = false;
    } finally {
      endInput(now.nanos(), failed);
    }
    listener.afterInput(core);
    subscriptions.afterInput(core.clusterId());
    afterInput.run();
  }

  /** Rebuilds what an {@link Error} may have left half done. */
  private void repair(AgentInstant now) {
    for (LeaseLifecycle lease : core.leases()) {
      if (lease.phase() != LeaseLifecycle.Phase.STOPPED) {
        groups.get(lease.group()).runtime().repair(lease);
      }
    }
    core.repair(now);
    listener.repair();
  }

  /** Starts the pending interrupts, calls and sends, and sets the alarm, even if that fails. */
  private void endInput(long now, boolean failed) {
    long retry = now + DriverRules.DEFAULT.retryNanos();
    long wake = retry;
    try {
      long interruptsDue = interrupts.dispatch(now);
      agenda.attend(now);
      long next = Math.min(interruptsDue, DriverRules.DEFAULT.nextWake(core, now, failed));
      boolean sent = effects.retry();
      boolean kept = housekeeping.retry();
      wake = Math.min(agenda.nextWake(), sent && kept ? next : Math.min(next, retry));
    } finally {
      alarm.setTo(wake);
    }
  }

  /**
   * Passes queued callback results to the core. A result stays queued until the core has accepted
   * it, because a lost result would block all further callbacks.
   */
  private void deliverCallbackResults(AgentInstant now) {
    for (var next = callbackResults.peek(); next != null; next = callbackResults.peek()) {
      next.accept(core, now);
      callbackResults.remove();
    }
  }

  /**
   * Reports a callback's result to the core. Throws only if the result cannot be queued. After any
   * other failure, the next tick delivers it.
   */
  void submitCallbackResult(BiConsumer<AgentCore, AgentInstant> call) {
    callbackResults.add(call);
    if (deliveryPending.getAndSet(true)) {
      return;
    }
    try {
      drive(this::deliverPendingResults);
    } catch (RuntimeException | Error e) {
      deliveryPending.set(false);
      runtime.log().error("unexpected error in the agent's protocol core", e);
    }
  }

  private void deliverPendingResults(AgentCore target, AgentInstant now) {
    deliveryPending.set(false);
    deliverCallbackResults(now);
    target.tick(now);
  }

  /** Runs an action once the current input has released the lock. */
  void defer(Runnable action) {
    deferredActions.add(action);
  }

  /** Runs an action that interrupts work, on another thread. Called under the lock. */
  void interrupt(Runnable action) {
    interrupts.submit(action);
  }

  /** Runs the deferred actions outside the lock. */
  private void runDeferredActions() {
    for (Runnable next = deferredActions.poll(); next != null; next = deferredActions.poll()) {
      try {
        next.run();
      } catch (Throwable e) {
        runtime.log().error("an internal task of the agent failed", e);
      }
    }
  }

  /** Ticks the core on a watchdog thread, which leaves the sending to others. */
  private void wake() {
    try {
      driveLocked(AgentCore::tick);
    } finally {
      if (!effects.outbox().flush()) {
        retrySoon();
      }
      runDeferredActions();
      interrupts.runStranded(runtime.clock().nanos());
    }
    if (agenda.takeStrandedCallSeen()) {
      runtime.watchdog().runStrandedTask(this::runStranded);
    }
  }

  private void retrySoon() {
    alarm.setTo(runtime.clock().nanos() + DriverRules.DEFAULT.retryNanos());
  }

  /**
   * Performs whatever is due, and runs on the calling thread any interrupt or callback that no
   * other thread has picked up.
   */
  void tick() {
    drive(AgentCore::tick);
    interrupts.runStranded(runtime.clock().nanos());
    runStranded();
  }

  private void runStranded() {
    long now = runtime.clock().nanos();
    for (GroupEngine group : groups.all()) {
      CallbackRun call = strandedCall(group.runtime(), now);
      if (call != null) {
        call.run();
      }
    }
  }

  private synchronized @Nullable CallbackRun strandedCall(GroupRuntime groupRuntime, long now) {
    return groupRuntime.calls().strandedCall(now);
  }

  // ------------------------------------------------------------------ queries

  AgentGroups groups() {
    return groups;
  }

  GroupSubscriptions subscriptions() {
    return subscriptions;
  }

  /** Returns the configured and the discovered coordinators. */
  synchronized List<String> coordinators() {
    return List.copyOf(core.coordinators());
  }

  /** Returns the longest TTL of the groups, or 0 if none was joined. Called under the lock. */
  long longestTtlMillis() {
    return agenda.longestTtlMillis();
  }

  boolean isLocal() {
    return local;
  }

  boolean isClosing() {
    return closeAction != null;
  }

  /** Returns whether either step of the shutdown has begun. */
  boolean isHandingOver() {
    return handover != null || isClosing();
  }

  /**
   * Returns whether a wait that began at this {@link System#nanoTime} has delayed the shutdown for
   * too long.
   */
  boolean isWaitOverdue(long startNanos) {
    Handover begun = handover;
    long now = System.nanoTime();
    return begun != null
        && Math.min(now - startNanos, now - begun.startNanos()) > begun.limitNanos();
  }

  InternalErrors errors() {
    return runtime.errors();
  }

  AsyncLog log() {
    return runtime.log();
  }

  EffectDispatcher effects() {
    return effects;
  }

  synchronized boolean isFinished() {
    return DriverRules.isFinished(core, effects.isClosed());
  }

  // ------------------------------------------------------------------ shutdown

  /** Stops the checks and gives up the leases, but keeps the session. */
  void handOver(long interruptAfterNanos) {
    if (handover == null) {
      handover = new Handover(System.nanoTime(), interruptAfterNanos);
    }
    groups.all().forEach(group -> group.health().close());
    drive((c, now) -> c.handOver(now, interruptAfterNanos));
    groups.all().forEach(group -> group.runtime().active().close());
  }

  /**
   * Stops the checks and begins the shutdown. Never throws.
   *
   * @param close the core method that begins the shutdown. It is repeated with every input until it
   *     succeeds
   */
  void close(BiConsumer<AgentCore, AgentInstant> close) {
    closeAction = close;
    try {
      groups.all().forEach(group -> group.health().close());
      drive(AgentCore::tick);
    } catch (RuntimeException | Error e) {
      runtime
          .log()
          .error(
              "unexpected error in the agent's protocol core; the watchdog will continue the"
                  + " shutdown",
              e);
    }
    groups.all().forEach(group -> group.runtime().active().close());
  }

  /** Ends the ticks. */
  void stop() {
    alarm.setTo(Long.MAX_VALUE);
  }

  private final class EffectInputs implements EffectDispatcher.Inputs {
    @Override
    public void received(long streamNumber, List<InboundMessage> messages) {
      drive((c, now) -> messages.forEach(message -> c.onMessage(now, streamNumber, message)));
    }

    @Override
    public void ended(long streamNumber, StreamCloseReason closeReason) {
      drive((c, now) -> c.onStreamClosed(now, streamNumber, closeReason));
    }

    @Override
    public void closedWith(Status status) {
      errors().record(status.getCause());
      listener.streamClosed(status);
    }

    @Override
    public void extended(long number) {
      drive((c, now) -> c.onExtended(now, number));
    }

    @Override
    public void promiseReceived(String group, long number, PromiseResponse response) {
      drive((c, now) -> c.onPromiseResponse(now, group, number, response));
    }

    /**
     * Called under the lock. Recording is deferred, because the histogram may belong to the
     * service.
     */
    @Override
    public void keepAliveAcknowledged(long latencyNanos) {
      deferredActions.add(() -> effects.counters().renewals.record(latencyNanos));
    }

    @Override
    public void defer(Runnable action) {
      deferredActions.add(action);
    }

    @Override
    public void interrupt(Runnable action) {
      interrupts.submit(action);
    }

    @Override
    public void evaluating(GroupEngine group) {
      agenda.mark(group);
    }

    @Override
    public void groupJoined(GroupEngine group) {
      listener.groupJoined(group);
    }

    @Override
    public void groupLeft(GroupEngine group) {
      group.departure().markLeft();
      groups.remove(group);
      agenda.remove(group);
      listener.groupLeft(group);
    }
  }
}
