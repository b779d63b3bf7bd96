package io.baton.agent.internal.runtime;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.health.ProgressRules;
import io.baton.agent.internal.health.ReadinessEvaluator;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.local.LocalCoordinator;
import io.baton.agent.internal.port.MemberPorts;
import io.baton.agent.internal.port.PortAccessWatch;
import io.baton.agent.internal.port.RoleEndpoints;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CheckDefinition;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.KnownLeader;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.ReadinessBlocker;
import io.baton.agent.internal.protocol.StreamCloseReason;
import io.baton.agent.internal.protocol.agenda.Agenda;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.replication.ReplicaDriver;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Drives an {@link AgentCore} under a single lock, which is this object's monitor. Any thread may
 * submit an input. The lock is held only for microseconds, because the core's effects are handed to
 * other threads or deferred until the lock is released. After every input, the watchdog's alarm is
 * set to the core's next wake-up time. Like the core, the engine visits only the groups that an
 * input has changed, and those that are due.
 */
public final class AgentEngine {
  /** The minimum time between two wake-ups, so that the core cannot cause a busy loop. */
  private static final long MIN_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The delay before a retry after a local failure, such as a shortage of threads. */
  private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final int PERMILLE_SCALE = 1_000;

  private final SharedRuntime runtime;
  private final @Nullable StateDirectory directory;
  private final GroupRuntimes groupRuntimes = new GroupRuntimes();
  private final Map<String, MemberHealth> health = new LinkedHashMap<>();
  private final Map<String, ReplicaDriver> replicas = new LinkedHashMap<>();
  private final Set<String> unjoined = new LinkedHashSet<>();
  private final Agenda<GroupRuntime> agenda = new Agenda<>();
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
  private final PortAccessWatch accessWatch;
  private final AgentMeters meters;
  private final MemberPorts ports;
  private final WitnessLink witness;
  private final GroupSubscriptions subscriptions;
  private final ErrorRecovery recovery;
  private final Consumer<KnownLeader> hintListener = this::onLeaderHint;
  private Set<String> coordinators = Set.of();
  private Runnable afterInput = () -> {};
  private boolean stopped;
  private final boolean local;
  private final boolean locksFailFast;
  private volatile @Nullable BiConsumer<AgentCore, AgentInstant> closeAction;
  private boolean closeAccepted;
  private volatile @Nullable Handover handover;

  /** The first call of {@link #handOver}. Its time is from {@link System#nanoTime}. */
  private record Handover(long startNanos, long limitNanos) {}

  /** Whether a call may be stranded, so that it is worth searching all groups for one. */
  private volatile boolean strandedCallSeen;

  AgentEngine(AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    this.runtime = runtime;
    this.directory = directory;
    this.recovery = new ErrorRecovery(runtime.errors(), runtime.log());
    this.locksFailFast = settings.locksFailFast();
    this.local = settings.isLocal();
    this.housekeeping = new SerialExecutor(runtime.blocking(), runtime.log());
    this.subscriptions = new GroupSubscriptions(runtime, housekeeping);
    String incarnation = directory == null ? UUID.randomUUID().toString() : directory.incarnation();
    List<MemberConfig> members = new ArrayList<>();
    for (GroupSettings group : settings.groups()) {
      CallbackDispatcher calls = new CallbackDispatcher(runtime.callbacks(), runtime.spare());
      if (group.replicatedService() != null) {
        replicas.put(
            group.group(),
            new ReplicaDriver(
                group.group(),
                group.member(),
                group.replicatedService(),
                runtime.log(),
                runtime.errors(),
                () -> updateReplica(group.group())));
      }
      GroupRuntime groupRuntime =
          new GroupRuntime(
              group,
              runtime.clock(),
              calls,
              deferredActions::add,
              () -> healthOf(group.group()),
              () -> submitCallbackResult((c, now) -> c.onTasksReturned(now, group.group())),
              replicas.get(group.group()));
      groupRuntimes.add(group.group(), groupRuntime);
      health.put(
          group.group(), new MemberHealth(group, runtime, new HealthListener(group.group())));
      members.add(
          groupRuntime.config(
              incarnation,
              directory == null ? "" : directory.identity(),
              directory == null ? List.of() : directory.predecessors()));
    }
    unjoined.addAll(groupRuntimes.names());
    this.effects = new EffectDispatcher(new EffectInputs(), groupRuntimes, runtime, settings);
    this.witness = new WitnessLink(settings, runtime, directory);
    this.core =
        new AgentCore(
            new CoreConfig(
                witness.createAgentId(),
                local ? List.of(LocalCoordinator.ADDRESS) : settings.endpoints(),
                members,
                settings.margin().toNanos(),
                settings.haltWhenStuck(),
                settings.closeNanos(),
                settings.expectsRestart(),
                settings.activeDuringRelease(),
                settings.forOneCommand()),
            // Only for jitter. Seeding it from the clock makes a run in simulated time repeatable.
            new SplittableRandom(runtime.clock().nanos()),
            effects);
    this.alarm = runtime.watchdog().alarm(this::wake);
    this.accessWatch = new PortAccessWatch(runtime, this::leader);
    this.meters = new AgentMeters(this, effects.counters(), runtime.channels().credentials());
    this.ports =
        new MemberPorts(
            settings,
            runtime,
            accessWatch,
            new RoleEndpoints(groupRuntimes.names(), this::roleSnapshot),
            meters,
            this::onPromiseRequest);
  }

  private synchronized Optional<String> leader() {
    return core.isConnected() && !local ? Optional.of(core.streamRoute()) : Optional.empty();
  }

  /** Returns the member's current state in the group, for the role endpoints and the metrics. */
  synchronized RoleSnapshot roleSnapshot(String group) {
    RoleSnapshot.Contact contact =
        new RoleSnapshot.Contact(
            !unjoined.contains(group),
            core.isConnected(),
            effects.problems().isRejected(group),
            core.isClusterReplaced(clock().nanos()));
    return groupRuntimes.get(group).snapshot(contact, core.candidacy(group), errors().isBroken());
  }

  public synchronized Optional<InboundMessage.Assignment> assignment(String group) {
    return core.assignment(group);
  }

  synchronized boolean isDrained(String group) {
    return core.isDrained(group);
  }

  synchronized long demoteNanos(String group) {
    return core.demoteNanos(group);
  }

  /**
   * Sets an action that runs under the lock after each input. Must be called before {@link #start}.
   */
  void afterInput(Runnable action) {
    afterInput = action;
  }

  void start() {
    witness.start();
    List<String> singleActive =
        groupRuntimes.names().stream()
            .filter(group -> groupRuntimes.get(group).settings().role().appliesToListener())
            .toList();
    drive(
        (c, now) -> {
          c.start(now);
          singleActive.forEach(group -> c.requireSingleActive(now, group));
        });
    groupRuntimes
        .names()
        .forEach(
            group ->
                updateReadiness(
                    group, evaluator -> evaluator)); // passes the reason to the core as well
    health.values().forEach(MemberHealth::start);
    replicas.values().forEach(ReplicaDriver::start);
  }

  /**
   * Submits an input to the core. All inputs must go through this method. The alarm is set even if
   * the input fails, so the next tick completes the remaining work. The resulting messages are
   * passed to gRPC on the calling thread, once the lock has been released.
   */
  public void drive(BiConsumer<AgentCore, AgentInstant> input) {
    try {
      driveLocked(input);
    } finally {
      effects.outbox().runQuickTasks();
      runDeferredActions();
    }
  }

  /** Submits an input to the core as {@link #drive} does, and returns the input's result. */
  public <T> T driveAndGet(BiFunction<AgentCore, AgentInstant, T> input) {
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
    listenToCoordinators();
    witness.afterInput(core, coordinators);
    subscriptions.afterInput(core.clusterId());
    afterInput.run();
  }

  /** Rebuilds what an {@link Error} may have left half done. */
  private void repair(AgentInstant now) {
    core.leases().forEach(lease -> groupRuntimes.get(lease.group()).repair(lease));
    core.repair(now);
    coordinators = Set.of();
    housekeeping.execute(runtime.leaderWatches()::repair);
  }

  /** Starts the pending calls and sends, and sets the alarm, even if that fails. */
  private void endInput(long now, boolean failed) {
    long retry = now + RETRY_DELAY_NANOS;
    long wake = retry;
    try {
      agenda.markDue(now);
      agenda.reschedule(group -> attendTo(group, now));
      long next = failed ? retry : Math.max(now + MIN_SLEEP_NANOS, core.nextWakeNanos());
      boolean sent = effects.retry();
      boolean kept = housekeeping.retry();
      wake = Math.min(agenda.nextWake(), sent && kept ? next : Math.min(next, retry));
    } finally {
      alarm.setTo(wake);
    }
  }

  /** Starts the group's pending call and updates its problem. Returns when to do that again. */
  private long attendTo(GroupRuntime groupRuntime, long now) {
    long wake = groupRuntime.calls().dispatch(now);
    if (groupRuntime.calls().strandedCall(now) != null) {
      strandedCallSeen = true;
    }
    String group = groupRuntime.settings().group();
    ReadinessBlocker blocker = core.readinessBlocker(group);
    return Math.min(
        wake, effects.problems().update(group, blocker, reason -> causeOf(group, reason), now));
  }

  /** Returns the exception behind a reported problem, or null if there is none. */
  private @Nullable Throwable causeOf(String group, String reason) {
    Throwable ofCheck = healthOf(group).causeOf(reason);
    return ofCheck == null ? groupRuntimes.get(group).causeOf(reason) : ofCheck;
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

  /**
   * Runs the deferred actions outside the lock. An action such as an interrupt may run third-party
   * code, which then blocks only this thread.
   */
  private void runDeferredActions() {
    for (Runnable next = deferredActions.poll(); next != null; next = deferredActions.poll()) {
      try {
        next.run();
      } catch (Throwable e) {
        runtime.log().error("failed to interrupt a callback", e);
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
    }
    if (strandedCallSeen) {
      strandedCallSeen = false;
      runtime.watchdog().runStrandedTask(this::runStranded);
    }
  }

  private void retrySoon() {
    alarm.setTo(runtime.clock().nanos() + RETRY_DELAY_NANOS);
  }

  /**
   * Performs whatever is due, and runs on the calling thread any callback that no other thread has
   * picked up.
   */
  void tick() {
    drive(AgentCore::tick);
    runStranded();
  }

  private void runStranded() {
    long now = runtime.clock().nanos();
    for (GroupRuntime groupRuntime : groupRuntimes.all()) {
      CallbackRun call = strandedCall(groupRuntime, now);
      if (call != null) {
        call.run();
      }
    }
  }

  private synchronized @Nullable CallbackRun strandedCall(GroupRuntime groupRuntime, long now) {
    return groupRuntime.calls().strandedCall(now);
  }

  /**
   * Subscribes to leader hints from all known coordinators. That includes the current stream's
   * coordinator, even if it is not listed.
   */
  private void listenToCoordinators() {
    Collection<String> known = core.coordinators();
    String address = core.streamAddress();
    boolean listed = address.isEmpty() || known.contains(address);
    if (stopped || local) {
      return;
    }
    if (coordinators.size() != known.size() + (listed ? 0 : 1)
        || !coordinators.containsAll(known)
        || !(listed || coordinators.contains(address))) {
      Set<String> present = new HashSet<>(known);
      if (!listed) {
        present.add(address);
      }
      coordinators = present;
      housekeeping.execute(() -> runtime.leaderWatches().subscribe(hintListener, present));
    }
  }

  // ------------------------------------------------------------------ queries

  GroupRuntimes groupRuntimes() {
    return groupRuntimes;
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

  public AgentClock clock() {
    return runtime.clock();
  }

  public boolean isClosing() {
    return closeAction != null;
  }

  /** Returns whether either step of the shutdown has begun. */
  public boolean isHandingOver() {
    return handover != null || isClosing();
  }

  /**
   * Returns whether a wait that began at this {@link System#nanoTime} has delayed the shutdown for
   * too long.
   */
  public boolean isWaitOverdue(long startNanos) {
    Handover begun = handover;
    long now = System.nanoTime();
    return begun != null
        && Math.min(now - startNanos, now - begun.startNanos()) > begun.limitNanos();
  }

  synchronized boolean isHandedOver() {
    return core.isHandedOver();
  }

  public synchronized Optional<String> problem() {
    return errors().problem().or(effects.problems()::text);
  }

  synchronized List<AgentProblem> problems() {
    return errors()
        .problem()
        .map(text -> List.of(new AgentProblem(ProblemCode.UNAVAILABLE, text)))
        .orElseGet(() -> effects.problems().list(this::notReadyCode));
  }

  private ProblemCode notReadyCode(String group) {
    if (core.isRoleRefused(group)) {
      return ProblemCode.PRECONDITION;
    }
    return groupRuntimes.get(group).settings().replicatedService() != null
            && core.assignment(group).filter(each -> each.replication() == null).isPresent()
        ? ProblemCode.GROUP_NOT_REPLICATED
        : ProblemCode.NOT_READY;
  }

  /** Returns why the agent cannot reach the cluster or join the group, if that is known. */
  public synchronized Optional<AgentProblem> membershipProblem(String group) {
    return effects.problems().ofMembership(group);
  }

  /** Records why the group's latest claim was rejected, or null if it was not. Takes no lock. */
  public void claimResponded(String group, @Nullable AgentProblem rejection) {
    effects.problems().claimResponded(group, rejection);
  }

  public InternalErrors errors() {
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

  /** See {@link AgentSettings#locksFailFast}. */
  public boolean locksFailFast() {
    return locksFailFast;
  }

  /** See {@link AgentCore#outageNanos}. */
  public synchronized long outageNanos(String group) {
    return core.outageNanos(runtime.clock().reading(), group);
  }

  /** Returns whether no callback is running or pending for any current lease. */
  synchronized boolean isQuiescent() {
    return core.isQuiescent();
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

  MemberHealth healthOf(String group) {
    MemberHealth memberHealth = health.get(group);
    if (memberHealth == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
    }
    return memberHealth;
  }

  // ------------------------------------------------------------------ shutdown

  /** Stops the checks and gives up the leases, but keeps the session. */
  void handOver(long interruptAfterNanos) {
    if (handover == null) {
      handover = new Handover(System.nanoTime(), interruptAfterNanos);
    }
    health.values().forEach(MemberHealth::close);
    drive((c, now) -> c.handOver(now, interruptAfterNanos));
    groupRuntimes.all().forEach(groupRuntime -> groupRuntime.active().close());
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
      health.values().forEach(MemberHealth::close);
      drive(AgentCore::tick);
    } catch (RuntimeException | Error e) {
      runtime
          .log()
          .error(
              "unexpected error in the agent's protocol core; the watchdog will continue the"
                  + " shutdown",
              e);
    }
    groupRuntimes.all().forEach(groupRuntime -> groupRuntime.active().close());
  }

  /**
   * Frees the engine's resources. Leader hints are unsubscribed after any subscription that is
   * still queued.
   */
  void stop() {
    alarm.setTo(Long.MAX_VALUE);
    synchronized (this) {
      stopped = true;
    }
    housekeeping.execute(() -> runtime.leaderWatches().unsubscribe(hintListener));
    subscriptions.close();
    witness.close();
    replicas.values().forEach(ReplicaDriver::close);
    effects.stop();
    ports.close();
    meters.close();
  }

  // ------------------------------------------------------------------ inputs from other threads

  private PromiseResponse onPromiseRequest(PromiseRequest request) {
    return driveAndGet((c, now) -> c.onPromiseRequest(now, request));
  }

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
      accessWatch.clearIfDenied(status);
    }

    @Override
    public void callbackReturned(
        LeaseLifecycle lifecycle, CallbackType callback, @Nullable String error) {
      AgentEngine.this.submitCallbackResult(
          (c, now) ->
              c.onCallbackReturned(
                  now, lifecycle.group(), lifecycle.slot(), lifecycle.epoch(), callback, error));
    }

    @Override
    public void stoppedByForce(LeaseLifecycle lifecycle, String reason) {
      AgentEngine.this.submitCallbackResult(
          (c, now) ->
              c.onStoppedByForce(
                  now, lifecycle.group(), lifecycle.slot(), lifecycle.epoch(), reason));
    }

    @Override
    public void extended(long number) {
      drive((c, now) -> c.onExtended(now, number));
    }

    @Override
    public void promiseReceived(String group, long number, long promisedMillis) {
      drive((c, now) -> c.onPromiseResponse(now, group, number, promisedMillis));
    }

    /**
     * Called under the lock. Recording is deferred, because the histogram may belong to the
     * service.
     */
    @Override
    public void keepAliveAcknowledged(long latencyNanos) {
      deferredActions.add(() -> effects.counters().renewals.record(latencyNanos));
    }

    /** Called under the lock. The core has already updated its own readiness. */
    @Override
    public void membershipEnded(String group) {
      GroupRuntime groupRuntime = groupRuntimes.get(group);
      if (healthOf(group).hasResync()) {
        healthOf(group).onMembershipEnded();
        groupRuntime.readinessEvaluator(groupRuntime.readinessEvaluator().resyncing(true));
      }
    }

    /**
     * Called under the lock, so that no result of the old checks makes the member READY before the
     * new checks have passed.
     */
    @Override
    public void checksChanged(String group, List<CheckDefinition> checks) {
      GroupRuntime groupRuntime = groupRuntimes.get(group);
      healthOf(group).setSpecChecks(checks);
      groupRuntime.readinessEvaluator(
          healthOf(group).applyChecks(groupRuntime.readinessEvaluator()));
    }

    @Override
    public void defer(Runnable action) {
      deferredActions.add(action);
    }

    @Override
    public void evaluating(String group) {
      agenda.mark(groupRuntimes.get(group));
    }

    /** Called under the lock, so that a promotion never starts with an older in-sync set. */
    @Override
    public void replicationAssigned(String group, @Nullable ReplicationView view) {
      ReplicaDriver replica = replicas.get(group);
      if (replica != null) {
        replica.onView(view);
        deferredActions.add(replica::publish);
      }
    }

    /**
     * Called under the lock. The predecessors stay in the state directory until the last group has
     * been joined.
     */
    @Override
    public void groupJoined(String group) {
      if (accessWatch.isAwaitingPolicy()) {
        housekeeping.execute(accessWatch::poll);
      }
      if (groupRuntimes.get(group).readinessEvaluator().resyncing()) {
        healthOf(group).resync();
      }
      if (unjoined.remove(group) && unjoined.isEmpty() && directory != null) {
        housekeeping.execute(directory::forgetPredecessors);
      }
    }
  }

  void updateReadiness(String group, UnaryOperator<ReadinessEvaluator> change) {
    GroupRuntime groupRuntime = groupRuntimes.get(group);
    drive(
        (c, now) -> {
          groupRuntime.readinessEvaluator(change.apply(groupRuntime.readinessEvaluator()));
          ReadinessEvaluator.Result effective = groupRuntime.readinessEvaluator().evaluate();
          c.setReadiness(now, group, effective.readiness(), effective.detail());
        });
  }

  /** Takes the snapshot under the lock, so that an older one cannot overwrite a newer one. */
  private void updateReplica(String group) {
    GroupRuntime groupRuntime = groupRuntimes.get(group);
    drive(
        (c, now) -> {
          ReplicaDriver.Snapshot replica = Objects.requireNonNull(replicas.get(group)).snapshot();
          if (replica.failure() != null) {
            c.fail(now, group, replica.failure());
          }
          groupRuntime.readinessEvaluator(
              groupRuntime.readinessEvaluator().replica(replica.verdict()));
          ReadinessEvaluator.Result effective = groupRuntime.readinessEvaluator().evaluate();
          c.setReplica(now, group, replica.update(), effective.readiness(), effective.detail());
        });
  }

  void position(String group, long position) {
    ProgressRules.checkPosition(position);
    drive((c, now) -> c.setProgress(now, group, groupRuntimes.get(group).updatePosition(position)));
  }

  void resyncing(String group, double done) {
    ProgressRules.checkFraction(done);
    int permille = (int) Math.round(done * PERMILLE_SCALE);
    drive(
        (c, now) ->
            c.setProgress(now, group, groupRuntimes.get(group).updateResyncProgress(permille)));
  }

  /** Applies the results of health checks and resyncs to the member's readiness. */
  private final class HealthListener implements MemberHealth.Listener {
    private final String group;

    HealthListener(String group) {
      this.group = group;
    }

    @Override
    public void changed(UnaryOperator<ReadinessEvaluator> change) {
      updateReadiness(group, change);
    }

    /**
     * Compares the generation under the lock, because a membership can end, and outdate the resync,
     * until the lock is held.
     */
    @Override
    public void resynced(long generation) {
      updateReadiness(
          group,
          evaluator ->
              generation == healthOf(group).resyncGeneration()
                  ? evaluator.resyncing(false)
                  : evaluator);
    }

    @Override
    public void done(double fraction) {
      resyncing(group, fraction);
    }

    @Override
    public void position(long position) {
      AgentEngine.this.position(group, position);
    }
  }
}
