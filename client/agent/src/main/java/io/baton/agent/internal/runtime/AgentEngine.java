package io.baton.agent.internal.runtime;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.local.LocalCoordinator;
import io.baton.agent.internal.port.OutagePolicyWarning;
import io.baton.agent.internal.port.PeerChecks;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.DriverRules;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.KnownLeader;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.ReadinessBlocker;
import io.baton.agent.internal.protocol.StreamCloseReason;
import io.baton.agent.internal.protocol.agenda.Agenda;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.transport.HintSubscription;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives an {@link AgentCore} under a single lock, which is this object's monitor. Any thread may
 * submit an input. The lock is held only for microseconds, because the core's effects are handed to
 * other threads or deferred until the lock is released. After every input, the watchdog's alarm is
 * set to the core's next wake-up time. Like the core, the engine visits only the groups that an
 * input has changed, and those that are due.
 */
final class AgentEngine {
  private final SharedRuntime runtime;
  private final @Nullable StateDirectory directory;
  private final String incarnation;

  /** The directory forgets them after the first joins, but a later join may need the proof too. */
  private final List<String> deadIncarnations;

  private final AgentGroups groups = new AgentGroups();

  /** The groups that the agent was built with. */
  private final List<GroupEngine> configured;

  /** The groups that have been left, and whose membership the coordinators have yet to end. */
  private final List<GroupEngine> departing = new ArrayList<>();

  private int unjoined;
  private final Agenda<GroupEngine> agenda = new Agenda<>();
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
  private final AgentMeters meters;
  private final AgentPorts ports;
  private final WitnessLink witness;
  private final GroupSubscriptions subscriptions;
  private final ErrorRecovery recovery;
  private final HintSubscription hints;
  private Runnable afterInput = () -> {};
  private final boolean local;
  private final @Nullable OutagePolicyWarning outagePolicy;
  private volatile @Nullable BiConsumer<AgentCore, AgentInstant> closeAction;
  private boolean closeAccepted;
  private volatile @Nullable Handover handover;
  private volatile @Nullable String withdrawal;

  /** The first call of {@link #handOver}. Its time is from {@link System#nanoTime}. */
  private record Handover(long startNanos, long limitNanos) {}

  /** Whether a call may be stranded, so that it is worth searching all groups for one. */
  private volatile boolean strandedCallSeen;

  AgentEngine(AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    this.runtime = runtime;
    this.directory = directory;
    this.recovery = new ErrorRecovery(runtime.errors(), runtime.log());
    this.local = settings.isLocal();
    this.outagePolicy = settings.defaults().surviveOutages() ? new OutagePolicyWarning() : null;
    this.housekeeping = new SerialExecutor(runtime.blocking(), runtime.log());
    this.interrupts = new InterruptDispatcher(runtime.urgent(), runtime.log());
    this.subscriptions = new GroupSubscriptions(runtime, housekeeping);
    this.incarnation = directory == null ? UUID.randomUUID().toString() : directory.incarnation();
    this.deadIncarnations = directory == null ? List.of() : directory.predecessors();
    this.configured =
        settings.groups().stream().map(group -> new GroupEngine(this, runtime, group)).toList();
    configured.forEach(groups::add);
    this.unjoined = configured.size();
    this.effects = new EffectDispatcher(new EffectInputs(), groups, runtime, settings);
    this.witness = new WitnessLink(settings, runtime, directory);
    this.core =
        new AgentCore(
            new CoreConfig(
                witness.createAgentId(),
                local ? List.of(LocalCoordinator.ADDRESS) : settings.endpoints(),
                configured.stream().map(this::configOf).toList(),
                settings.margin().toNanos(),
                settings.haltWhenStuck(),
                settings.closeNanos(),
                settings.expectsRestart(),
                settings.forOneCommand()),
            // Only for jitter. Seeding it from the clock makes a run in simulated time repeatable.
            new SplittableRandom(runtime.clock().nanos()),
            effects);
    this.alarm = runtime.watchdog().alarm(this::wake);
    this.hints = new HintSubscription(runtime.leaderWatches(), housekeeping, this::onLeaderHint);
    this.meters = new AgentMeters(configured, effects.counters(), runtime.channels().credentials());
    this.ports = new AgentPorts(this, settings, runtime, incarnation);
  }

  private MemberConfig configOf(GroupEngine group) {
    String identity = directory == null ? "" : directory.identity();
    return group
        .runtime()
        .config(incarnation, identity, deadIncarnations, group.readiness().readiness());
  }

  /** Queries the core under the lock. */
  synchronized <T> T read(Function<AgentCore, T> query) {
    return query.apply(core);
  }

  /**
   * Sets an action that runs under the lock after each input. Must be called before {@link #start}.
   */
  void afterInput(Runnable action) {
    afterInput = action;
  }

  void start() {
    witness.start();
    drive((c, now) -> {
      c.start(now);
      configured.forEach(group -> declareWork(group, now));
    });
    configured.forEach(GroupEngine::start);
  }

  private void declareWork(GroupEngine group, AgentInstant now) {
    if (group.runtime().settings().role().appliesToListener()) {
      core.requireSingleActive(now, group.name());
    }
    if (group.runtime().settings().slotTask() != null) {
      group.requireSettling(core, now);
    }
  }

  /** See {@link io.baton.agent.Agent#join}. */
  GroupEngine join(GroupSettings settings) {
    GroupEngine group = new GroupEngine(this, runtime, settings);
    MemberConfig config = configOf(group);
    String refusal =
        driveAndGet((c, now) -> {
          String reason = refusalToJoin(group.name());
          if (reason.isEmpty()) {
            groups.add(group);
            housekeeping.execute(() -> meters.add(group));
            c.join(now, config);
            declareWork(group, now);
          }
          return reason;
        });
    if (!refusal.isEmpty()) {
      throw new IllegalStateException("cannot join group " + group.name() + ": " + refusal);
    }
    group.start();
    return group;
  }

  private String refusalToJoin(String name) {
    GroupEngine existing = groups.find(name);
    if (isHandingOver()) {
      return "the agent is shutting down";
    } else if (existing == null) {
      return "";
    }
    return existing.isLeaving()
        ? "the agent is still leaving it; wait until its work there has stopped"
        : "the agent belongs to it; get its handle with group(name)";
  }

  /** See {@link io.baton.agent.Agent#withdraw}. A null reason ends the withdrawal. */
  void setWithdrawal(@Nullable String reason) {
    withdrawal = reason;
    for (GroupEngine group : groups.all()) {
      group.updateReadiness(evaluator -> evaluator);
      group.resignIfWithdrawn();
    }
  }

  /** Returns why the service has withdrawn from all groups, or null if it has not. */
  @Nullable String withdrawal() {
    return withdrawal;
  }

  /** Completes the departures that need no more from the coordinators, or cannot get it now. */
  private void completeDepartures() {
    for (Iterator<GroupEngine> all = departing.iterator(); all.hasNext(); ) {
      GroupEngine group = all.next();
      if (!core.isDeparting(group.name()) || !core.isConnected()) {
        housekeeping.execute(() -> group.departure().done().complete(null));
        all.remove();
      }
    }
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
    if (!local) {
      hints.update(core.coordinators(), core.streamAddress());
    }
    if (!departing.isEmpty()) {
      completeDepartures();
    }
    witness.afterInput(core, hints.coordinators());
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
    hints.repair();
  }

  /** Starts the pending interrupts, calls and sends, and sets the alarm, even if that fails. */
  private void endInput(long now, boolean failed) {
    long retry = now + DriverRules.DEFAULT.retryNanos();
    long wake = retry;
    try {
      long interruptsDue = interrupts.dispatch(now);
      agenda.markDue(now);
      agenda.reschedule(group -> attendTo(group, now));
      long next = Math.min(interruptsDue, DriverRules.DEFAULT.nextWake(core, now, failed));
      boolean sent = effects.retry();
      boolean kept = housekeeping.retry();
      wake = Math.min(agenda.nextWake(), sent && kept ? next : Math.min(next, retry));
    } finally {
      alarm.setTo(wake);
    }
  }

  /**
   * Starts the group's pending call and probes, and updates its problem. Returns when to do that
   * again.
   */
  private long attendTo(GroupEngine group, long now) {
    CallbackDispatcher calls = group.runtime().calls();
    long wake = Math.min(calls.dispatch(now), probePeers(group, now));
    if (calls.strandedCall(now) != null) {
      strandedCallSeen = true;
    }
    if (outagePolicy != null) {
      core.assignment(group.name())
          .ifPresent(each -> outagePolicy.update(group.name(), each.onCoordinatorLoss()));
    }
    group.promisesLog().update(core.isOnPromises(group.name()));
    ReadinessBlocker blocker = core.readinessBlocker(group.name());
    return Math.min(wake, effects.problems().update(group.name(), blocker, now));
  }

  /** Probes the peers if the member has a peer list. Returns when to do that again. */
  private long probePeers(GroupEngine group, long now) {
    Assignment assignment = core.assignment(group.name()).orElse(null);
    if (assignment == null
        || assignment.leases().isEmpty()
        || assignment.peers().offered().peers().isEmpty()) {
      effects.peerChecks().forget(group.name());
      return Agenda.NEVER;
    }
    PeerChecks.Holder holder =
        new PeerChecks.Holder(
            core.clusterId(),
            assignment.session(),
            group.runtime().settings().member(),
            assignment.leases().get(0).epoch(),
            assignment.peers().offered());
    return effects.peerChecks().probeIfDue(group.name(), holder, now);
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
    if (strandedCallSeen) {
      strandedCallSeen = false;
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

  /** Returns the groups that the agent was built with, and still belongs to. */
  List<GroupEngine> configuredGroups() {
    return configured.stream().filter(group -> !group.departure().hasLeft()).toList();
  }

  /** See {@link io.baton.agent.Agent#isBroken}. */
  boolean isBroken() {
    return errors().isBroken()
        || read(AgentCore::isClusterReplaced)
        || groups.all().stream().map(GroupEngine::snapshot).anyMatch(RoleSnapshot::needsRestart);
  }

  GroupSubscriptions subscriptions() {
    return subscriptions;
  }

  /** Returns the configured and the discovered coordinators. */
  synchronized List<String> coordinators() {
    return List.copyOf(core.coordinators());
  }

  boolean isLocal() {
    return local;
  }

  AgentClock clock() {
    return runtime.clock();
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

  synchronized boolean isHandedOver() {
    return core.isHandedOver();
  }

  synchronized Optional<String> problem() {
    return errors().problem().or(effects.problems()::text);
  }

  synchronized List<AgentProblem> problems() {
    return errors()
        .problem()
        .map(text -> List.of(new AgentProblem(ProblemCode.UNAVAILABLE, text)))
        .orElseGet(() ->
            effects.problems().list(group -> groups.get(group).notReadyCode(), otherProblems()));
  }

  private List<AgentProblem> otherProblems() {
    return groups.all().stream()
        .map(GroupEngine::runtime)
        .flatMap(group ->
            Stream.concat(
                Stream.ofNullable(group.claimRejection()), Stream.ofNullable(group.slotMismatch())))
        .toList();
  }

  InternalErrors errors() {
    return runtime.errors();
  }

  AsyncLog log() {
    return runtime.log();
  }

  AgentMeters meters() {
    return meters;
  }

  EffectDispatcher effects() {
    return effects;
  }

  synchronized boolean isConnected() {
    return core.isConnected();
  }

  /** Returns whether no callback is running or pending for any current lease. */
  synchronized boolean isQuiescent() {
    return core.isQuiescent();
  }

  synchronized boolean isFinished() {
    return DriverRules.isFinished(core, effects.isClosed());
  }

  /** Returns the close timeout. Valid only after {@link #close}. */
  synchronized long closeTimeoutNanos() {
    return core.closeTimeoutNanos();
  }

  /**
   * Describes the leases and locks that are still in use. Returns an empty string if there are
   * none.
   */
  synchronized String describeUnfinished() {
    return core.describeUnfinished();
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

  /** Frees the engine's resources. */
  void stop() {
    alarm.setTo(Long.MAX_VALUE);
    synchronized (this) {
      hints.close();
      departing.forEach(group -> group.departure().done().complete(null));
    }
    subscriptions.close();
    witness.close();
    for (GroupEngine group : groups.all()) {
      group.stop();
      group.departure().done().complete(null);
    }
    effects.stop();
    ports.close();
    meters.close();
  }

  // ------------------------------------------------------------------ inputs from other threads

  private void onLeaderHint(KnownLeader leaderHint) {
    drive((c, now) -> c.onLeaderHint(now, leaderHint));
  }

  private final class EffectInputs implements EffectDispatcher.Inputs {
    @Override
    public void received(long streamNumber, InboundMessage message) {
      drive((c, now) -> c.onMessage(now, streamNumber, message));
    }

    @Override
    public void ended(long streamNumber, StreamCloseReason closeReason) {
      drive((c, now) -> c.onStreamClosed(now, streamNumber, closeReason));
    }

    @Override
    public void closedWith(Status status) {
      errors().record(status.getCause());
      ports.accessWatch().clearIfDenied(status);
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

    /**
     * Called under the lock. The predecessors stay in the state directory until the last configured
     * group has been joined.
     */
    @Override
    public void groupJoined(GroupEngine group) {
      if (ports.accessWatch().isAwaitingPolicy()) {
        housekeeping.execute(ports.accessWatch()::poll);
      }
      if (group.onJoined()
          && unjoined > 0
          && configured.contains(group)
          && --unjoined == 0
          && directory != null) {
        housekeeping.execute(directory::forgetPredecessors);
      }
    }

    /** Called under the lock, so that the meters are gone before a new membership adds its own. */
    @Override
    public void groupLeft(GroupEngine group) {
      group.departure().markLeft();
      groups.remove(group);
      agenda.remove(group);
      departing.add(group);
      housekeeping.execute(() -> {
        subscriptions.closeAllOf(group);
        group.stop();
        meters.remove(group);
      });
    }
  }
}
