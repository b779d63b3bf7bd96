package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveTask;
import io.baton.agent.AgentProblem;
import io.baton.agent.OpeningTask;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.dispatch.CallbackDispatcher;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.health.ProgressRules;
import io.baton.agent.internal.health.ReadinessEvaluator;
import io.baton.agent.internal.lock.LockEngine;
import io.baton.agent.internal.port.PromisesLog;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CheckDefinition;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.takeover.Candidacy;
import io.baton.agent.internal.replication.ReplicaDriver;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.ThreadStack;
import io.baton.agent.internal.stuck.WatchedWork;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The part of an {@link AgentEngine} that serves one group, from its join until the agent leaves
 * it. All inputs that concern the group pass through here. Those that arrive after it was left are
 * dropped, because the agent may have joined a group of that name again. Thread-safe.
 */
final class GroupEngine implements LockEngine {
  private static final int PERMILLE_SCALE = 1_000;

  private final AgentEngine engine;
  private final SharedRuntime shared;
  private final String name;
  private final GroupRuntime runtime;
  private final MemberHealth health;
  private final HangReporter hangs;
  private final PromisesLog promisesLog;
  private final GroupWork work;
  private final @Nullable ReplicaDriver replica;
  private final AgentCounters.GroupCounters counters = new AgentCounters.GroupCounters();
  private final GroupDeparture departure = new GroupDeparture();
  private final RunningGroup handle;
  private volatile boolean joinedOnce;

  GroupEngine(AgentEngine engine, SharedRuntime shared, GroupSettings settings) {
    this.engine = engine;
    this.shared = shared;
    this.name = settings.group();
    this.replica =
        settings.replicatedService() == null
            ? null
            : new ReplicaDriver(
                name,
                settings.member(),
                settings.replicatedService(),
                shared.log(),
                shared.errors(),
                this::updateReplica);
    this.health =
        new MemberHealth(settings.group(), settings.health(), shared, new HealthListener());
    this.hangs = new HangReporter(this, shared.log());
    this.promisesLog = new PromisesLog(name, shared.log()::warnOfOutage);
    this.work = new GroupWork(shared.workWatcher(), hangs);
    this.runtime =
        new GroupRuntime(
            settings,
            shared.clock(),
            new CallbackDispatcher(shared.callbacks(), shared.urgent()),
            engine::interrupt,
            engine::defer,
            health,
            work,
            this::onTasksReturned,
            replica);
    if (settings.slotTask() != null) {
      runtime.onAdmitted(new SlotTasks(this, settings.slotTask(), shared.log())::start);
    }
    this.handle = new RunningGroup(engine, this);
  }

  /** Starts the checks and the replica driver, once the core has the group. */
  void start() {
    updateReadiness(evaluator -> evaluator); // passes the reason to the core as well
    health.start();
    if (replica != null) {
      replica.start();
    }
  }

  /** Frees what the group has used, apart from its entries in the engine. */
  void stop() {
    runtime().updateView(0, List.of());
    health.close();
    work.close();
    if (replica != null) {
      replica.close();
    }
    handle.stopJobs();
  }

  // ------------------------------------------------------------------ inputs

  @Override
  public void drive(BiConsumer<AgentCore, AgentInstant> input) {
    engine.drive(unlessLeft(input));
  }

  @Override
  public <T> T driveAndGet(BiFunction<AgentCore, AgentInstant, T> input, T ifLeft) {
    AtomicReference<T> result = new AtomicReference<>(ifLeft);
    drive((core, now) -> result.set(input.apply(core, now)));
    return Objects.requireNonNull(result.get());
  }

  /** See {@link AgentEngine#submitCallbackResult}. */
  void submitCallbackResult(BiConsumer<AgentCore, AgentInstant> result) {
    engine.submitCallbackResult(unlessLeft(result));
  }

  private BiConsumer<AgentCore, AgentInstant> unlessLeft(
      BiConsumer<AgentCore, AgentInstant> input) {
    return (core, now) -> {
      if (!departure.hasLeft()) {
        input.accept(core, now);
      }
    };
  }

  void onTasksReturned() {
    submitCallbackResult((core, now) -> core.onTasksReturned(now, name));
  }

  void defer(Runnable action) {
    engine.defer(action);
  }

  void updateReadiness(UnaryOperator<ReadinessEvaluator> change) {
    drive((core, now) -> {
      ReadinessEvaluator before = runtime.readinessEvaluator();
      ReadinessEvaluator next = change.apply(before);
      // Checks that end with the lease must not clear the work that has failed them.
      boolean keepsFailure = before.checks().isUnhealthy() && runtime.isWindingDown();
      runtime.readinessEvaluator(keepsFailure ? next.checks(before.checks()) : next);
      publishReadiness(core, now);
    });
  }

  /** Passes the current readiness to the core. Called under the lock. */
  void publishReadiness(AgentCore core, AgentInstant now) {
    ReadinessEvaluator.Result effective = readiness();
    core.setReadiness(now, name, effective.readiness(), effective.detail());
  }

  /** Makes starts count only after the settle time, because a task does not confirm its start. */
  void requireSettling(AgentCore core, AgentInstant now) {
    core.confirmAfter(now, name, runtime.settings().settleTime().toNanos());
  }

  /** Runs a task that has entered the gate, on the calling thread. */
  void runTask(ActiveTask task, HeldLease lease, TaskGate.Task entered) throws Exception {
    if (task instanceof OpeningTask opening) {
      opening.run(lease, () -> open(lease, entered));
    } else {
      task.run(lease);
    }
  }

  private void open(HeldLease lease, TaskGate.Task task) {
    var _ = WatchedWork.signal();
    lease.onOpened(task);
    runtime.active().onOpened();
    submitCallbackResult((core, now) -> core.onOpened(now, lease.lifecycle()));
  }

  void resignIfWithdrawn() {
    String reason = engine.withdrawal();
    if (reason != null) {
      handle.resign(reason);
    }
  }

  /** Takes the snapshot under the lock, so that an older one cannot overwrite a newer one. */
  private void updateReplica() {
    drive((core, now) -> {
      ReplicaDriver.Snapshot state = Objects.requireNonNull(replica).snapshot();
      if (state.failure() != null) {
        core.fail(now, name, state.failure());
      }
      runtime.readinessEvaluator(runtime.readinessEvaluator().replica(state.verdict()));
      ReadinessEvaluator.Result effective = readiness();
      if (!departure.hasLeft()) {
        core.setReplica(now, name, state.update(), effective.readiness(), effective.detail());
      }
    });
  }

  void position(long position) {
    ProgressRules.checkPosition(position);
    drive((core, now) -> core.setProgress(now, name, runtime.updatePosition(position)));
  }

  void resyncing(double done) {
    ProgressRules.checkFraction(done);
    int permille = (int) Math.round(done * PERMILLE_SCALE);
    drive((core, now) -> core.setProgress(now, name, runtime.updateResyncProgress(permille)));
  }

  @Override
  public void claimResponded(@Nullable AgentProblem rejection) {
    runtime.claimRejection(rejection);
  }

  // ------------------------------------------------------------------ notifications, under the
  // lock

  /** Returns whether this is the first membership. */
  boolean onJoined() {
    if (runtime.readinessEvaluator().resyncing()) {
      health.resync();
    }
    boolean first = !joinedOnce;
    joinedOnce = true;
    return first;
  }

  /** A grant can be on its way while the service withdraws. */
  void onPhaseChanged(LeaseLifecycle lifecycle) {
    runtime.onPhaseChanged(lifecycle);
    counters.recordPhaseChange(lifecycle);
    if (lifecycle.phase() == LeaseLifecycle.Phase.STARTING && engine.withdrawal() != null) {
      engine.defer(this::resignIfWithdrawn);
    }
    if (lifecycle.phase() == LeaseLifecycle.Phase.STOPPED
        && runtime.readinessEvaluator().checks().isUnhealthy()) {
      engine.defer(() -> updateReadiness(health::applyChecks));
    }
  }

  /** The core has already updated its own readiness. */
  void onMembershipEnded() {
    if (health.hasResync()) {
      health.onMembershipEnded();
      runtime.readinessEvaluator(runtime.readinessEvaluator().resyncing(true));
    }
  }

  /** No result of the old checks may make the member READY before the new checks have passed. */
  void onChecksChanged(List<CheckDefinition> checks) {
    health.setSpecChecks(checks);
    runtime.readinessEvaluator(health.applyChecks(runtime.readinessEvaluator()));
  }

  /** A promotion must never start with an older in-sync set. */
  void onReplicationAssigned(@Nullable ReplicationView view) {
    if (replica != null) {
      replica.onView(view);
      engine.defer(replica::publish);
    }
  }

  // ------------------------------------------------------------------ queries

  @Override
  public String name() {
    return name;
  }

  GroupRuntime runtime() {
    return runtime;
  }

  /** Returns the readiness to report. Called under the lock. */
  ReadinessEvaluator.Result readiness() {
    String withdrawal = engine.withdrawal();
    return hangs.apply(
        withdrawal == null
            ? runtime.readinessEvaluator().evaluate()
            : new ReadinessEvaluator.Result(Readiness.SYNCING, withdrawal));
  }

  /** Says what a start that has timed out is waiting for, in the terms of the service. */
  String describeSlowStart(LeaseLifecycle lifecycle) {
    String check = health.awaitedCheck();
    if (!check.isEmpty()) {
      return check;
    } else if (lifecycle.isOpening()) {
      return "the task did not open within promote-deadline";
    } else if (work.isClosed()) { // a supervisor, whose users have no callbacks
      return "the start did not finish within promote-deadline";
    }
    String frames = runtime.listener().startFrames();
    return "onActive did not return in time" + (frames.isEmpty() ? "" : ", at " + frames);
  }

  /** Returns the stack of a task or callback that runs under the lease. Called under the lock. */
  Optional<ThreadStack> stackOf(LeaseLifecycle lifecycle) {
    return work.stackOf(runtime.lease(lifecycle));
  }

  @Override
  public GroupWork work() {
    return work;
  }

  PromisesLog promisesLog() {
    return promisesLog;
  }

  HangReporter hangs() {
    return hangs;
  }

  MemberHealth health() {
    return health;
  }

  AgentCounters.GroupCounters counters() {
    return counters;
  }

  GroupDeparture departure() {
    return departure;
  }

  RunningGroup handle() {
    return handle;
  }

  /** Queries the core under the lock, or returns {@code ifLeft}. */
  <T> T read(Function<AgentCore, T> query, T ifLeft) {
    return engine.read(core -> departure.hasLeft() ? ifLeft : query.apply(core));
  }

  /** Returns the member's current state, for the role endpoints and the metrics. */
  RoleSnapshot snapshot() {
    return engine.read(core -> {
      RoleSnapshot.Contact contact =
          new RoleSnapshot.Contact(
              joinedOnce,
              core.isConnected(),
              engine.effects().problems().isRejected(name),
              core.isClusterReplaced(),
              !departure.hasLeft() && core.isOnPromises(name));
      Candidacy candidacy =
          departure.hasLeft()
              ? new Candidacy(null, "the agent has left the group", false)
              : core.candidacy(name);
      return runtime.snapshot(contact, candidacy, readiness(), errors().isBroken());
    });
  }

  /** Returns the latest assignment of the current membership. */
  Optional<InboundMessage.Assignment> assignment() {
    return read(core -> core.assignment(name), Optional.empty());
  }

  @Override
  public long outageNanos() {
    return read(core -> core.outageNanos(clock().reading(), name), 0L);
  }

  @Override
  public Optional<AgentProblem> membershipProblem() {
    return engine.read(core -> engine.effects().problems().ofMembership(name));
  }

  /** Returns the code of the problem that the member has joined, but is not ready. */
  ProblemCode notReadyCode() {
    if (read(core -> core.isRoleRefused(name), false)) {
      return ProblemCode.PRECONDITION;
    }
    return replica != null && assignment().filter(each -> each.replication() == null).isPresent()
        ? ProblemCode.GROUP_NOT_REPLICATED
        : ProblemCode.NOT_READY;
  }

  @Override
  public boolean isLeaving() {
    return departure.hasBegun();
  }

  @Override
  public boolean isClosing() {
    return engine.isClosing() || isLeaving();
  }

  @Override
  public boolean isHandingOver() {
    return engine.isHandingOver() || isLeaving();
  }

  @Override
  public boolean isWaitOverdue(long startNanos) {
    return engine.isWaitOverdue(startNanos);
  }

  @Override
  public AgentClock clock() {
    return shared.clock();
  }

  @Override
  public InternalErrors errors() {
    return shared.errors();
  }

  /** Applies the results of health checks and resyncs to the member's readiness. */
  private final class HealthListener implements MemberHealth.Listener {
    @Override
    public void changed(UnaryOperator<ReadinessEvaluator> change) {
      updateReadiness(change);
    }

    /** The limit ends before the promote deadline. A planned move must fail instead. */
    @Override
    public Optional<Duration> checkWaitLimit() {
      return assignment()
          .filter(each -> !each.standing().provisional())
          .map(each -> Duration.ofMillis(each.timing().promoteMillis() * 3 / 4));
    }

    /**
     * Compares the generation under the lock, because a membership can end, and outdate the resync,
     * until the lock is held.
     */
    @Override
    public void resynced(long generation) {
      updateReadiness(evaluator ->
          generation == health.resyncGeneration() ? evaluator.resyncing(false) : evaluator);
    }

    @Override
    public void done(double fraction) {
      resyncing(fraction);
    }

    @Override
    public void position(long position) {
      GroupEngine.this.position(position);
    }
  }
}
