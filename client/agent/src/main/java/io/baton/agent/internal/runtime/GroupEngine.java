package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveTask;
import io.baton.agent.AgentProblem;
import io.baton.agent.OpeningTask;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.Resync;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.dispatch.CallbackDispatcher;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.health.ProgressRules;
import io.baton.agent.internal.health.ResyncLoop;
import io.baton.agent.internal.lock.LockEngine;
import io.baton.agent.internal.port.PromisesLog;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.replication.ReplicaDriver;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.ThreadStack;
import io.baton.agent.internal.stuck.WatchedWork;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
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
  private final @Nullable ResyncLoop resync;
  private final HangReporter hangs;
  private final PromisesLog promisesLog;
  private final GroupWork work;
  private final @Nullable ReplicaDriver replica;
  private final AgentCounters.GroupCounters counters = new AgentCounters.GroupCounters();
  private final GroupDeparture departure = new GroupDeparture();
  private final RunningGroup handle;
  private volatile boolean joinedOnce;

  /** Whether a resync has yet to succeed. Guarded by the agent's lock. */
  private boolean outdated;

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
    this.health = new MemberHealth(settings.health(), shared, this::publishChecks);
    Resync task = settings.health().resync();
    this.resync =
        task == null
            ? null
            : new ResyncLoop(name, task, new ResyncProgress(), shared, this::onResynced);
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
            this::publishCalls,
            replica);
    if (settings.slotTask() != null) {
      runtime.onAdmitted(new SlotTasks(this, settings.slotTask(), shared.log())::start);
    }
    this.handle = new RunningGroup(engine, this);
  }

  /** Passes the initial state to the core, in the input that has added the group. */
  void declare(AgentCore core, AgentInstant now) {
    GroupSettings settings = runtime.settings();
    core.setChecks(now, name, health.results(now));
    setWithdrawal(core, now);
    setResyncing(core, now, resync != null);
    if (replica != null) {
      Condition unknown =
          new Condition(Source.DATA, Kind.STARTING, replica.snapshot().verdict().reason());
      core.setConditions(now, name, ConditionTable.REPLICA, List.of(unknown));
    }
    // The initial readiness has stood for all of these, so it is replaced last.
    core.setReadiness(
        now, name, settings.readiness(), settings.reasonFor(settings.readiness(), ""));
    if (settings.role().appliesToListener()) {
      core.requireSingleActive(now, name);
    }
    if (settings.slotTask() != null) {
      requireSettling(core, now);
    }
  }

  /** Starts the checks and the replica driver, once the core has the group. */
  void start() {
    health.start();
    if (resync != null) {
      resync.run();
    }
    if (replica != null) {
      replica.start();
    }
  }

  /** Frees what the group has used, apart from its entries in the engine. */
  void stop() {
    runtime().updateView(0, List.of());
    stopChecksAndResync();
    work.close();
    if (replica != null) {
      replica.close();
    }
    handle.stopJobs();
  }

  void stopChecksAndResync() {
    health.close();
    if (resync != null) {
      resync.close();
    }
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

  /** Reads the results under the lock, so that older ones cannot overwrite newer ones. */
  void publishChecks() {
    drive((core, now) -> core.setChecks(now, name, health.results(now)));
  }

  void setWithdrawal(AgentCore core, AgentInstant now) {
    String reason = engine.withdrawal();
    List<Condition> conditions =
        reason == null ? List.of() : List.of(new Condition(Source.SERVICE, Kind.STARTING, reason));
    core.setConditions(now, name, "withdrawal", conditions);
  }

  private void publishCalls(HeldLease lease) {
    drive((core, now) -> {
      if (!lease.isEnding()) {
        ScheduledCalls calls = lease.scheduledCalls();
        core.setConditions(
            now,
            name,
            ConditionTable.keyOfLease(lease.lifecycle().epoch()),
            calls.conditions(runtime.membersView().slots() > 1),
            AgentClock.toAgentTime(calls.succeededAtNanos(), now));
      }
    });
  }

  /** Compares the generation under the lock, because a membership can end until that is held. */
  private void onResynced(long generation) {
    drive((core, now) -> {
      if (generation == Objects.requireNonNull(resync).generation()) {
        setResyncing(core, now, false);
      }
    });
  }

  private void setResyncing(AgentCore core, AgentInstant now, boolean value) {
    outdated = value;
    core.setConditions(
        now, name, ConditionTable.RESYNC, value ? List.of(ConditionTable.RESYNCING) : List.of());
  }

  /** Makes starts count only after the settle time, because a task does not confirm its start. */
  void requireSettling(AgentCore core, AgentInstant now) {
    core.requireSettling(now, name, runtime.settings().settleTime().toNanos(), false);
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
        core.onLastWorked(now, name, 0, WorkTimes.UNKNOWN); // It may have failed for a while.
        core.fail(now, name, state.failure());
      }
      Readiness readiness =
          switch (state.verdict().state()) {
            case WELL -> Readiness.READY;
            case UNKNOWN -> Readiness.SYNCING;
            case ILL -> Readiness.UNHEALTHY;
          };
      if (!departure.hasLeft()) {
        core.setReplica(now, name, state.update(), readiness, state.verdict().reason());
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
    if (resync != null && outdated) {
      resync.run();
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
  }

  /** The core has already marked the data as outdated. */
  void onMembershipEnded() {
    if (resync != null) {
      resync.invalidate();
      outdated = true;
    }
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

  /** Returns the readiness for a join that precedes {@link #declare}. */
  Readiness initialReadiness() {
    boolean pending =
        resync != null
            || replica != null
            || engine.withdrawal() != null
            || health.results(clock().reading()).is(Source.CHECK, Kind.STARTING);
    Readiness own = runtime.settings().readiness();
    return pending && own == Readiness.READY ? Readiness.SYNCING : own;
  }

  /** Says what a start that has timed out is waiting for, in the terms of the service. */
  String describeSlowStart(LeaseLifecycle lifecycle) {
    if (lifecycle.isOpening()) {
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
      return runtime.snapshot(contact, status(), errors().isBroken());
    });
  }

  MemberStatus status() {
    return read(core -> core.status(name), MemberStatus.LEFT);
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
  public boolean isForTests() {
    return SharedRuntime.isForTests(shared);
  }

  @Override
  public AgentClock clock() {
    return shared.clock();
  }

  @Override
  public InternalErrors errors() {
    return shared.errors();
  }

  private final class ResyncProgress implements Resync.Progress {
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
