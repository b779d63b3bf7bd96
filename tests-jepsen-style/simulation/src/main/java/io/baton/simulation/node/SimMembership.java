package io.baton.simulation.node;

import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.replication.SimReplicaDriver;
import io.baton.simulation.supervised.SimCommand;
import io.baton.simulation.supervised.SimSupervisor;
import io.baton.simulation.tracking.AcknowledgedRenewals;
import io.baton.simulation.tracking.ConfirmationTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link SimAgent}'s process that belongs to one group: the service's work, callbacks
 * and locks, and the renewals that the group has acknowledged. It lasts until the process ends or
 * leaves the group, and then ignores all inputs. A restart or a new join creates a new instance.
 */
public final class SimMembership {
  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final SimProcess process;
  private final String group;
  private final DriftingClock clock;
  private final SimService service;
  private final SimWork work;
  private final SimCallbacks callbacks;
  private final SimProgram program;
  private final SimHangs hangs;
  private final SimFailures failures;
  private final SimLocks locks;
  private final ConfirmationTracker confirmations;
  private final AcknowledgedRenewals renewals;
  private @Nullable SimReplicaDriver replica;
  private @Nullable SimSupervisor supervisor;
  private long startProgressAt = NanoTimes.DISTANT_PAST;
  private long closingSince = Long.MAX_VALUE;
  private Runnable afterLeaving = () -> {};
  private Readiness readiness = Readiness.READY;
  private boolean unhealthy;
  private boolean left;

  SimMembership(SimulatedCluster cluster, SimAgent agent, String group, DriftingClock clock) {
    this.cluster = cluster;
    this.agent = agent;
    this.process = agent.process();
    this.group = group;
    this.clock = clock;
    this.service = new SimService(cluster, agent, clock);
    this.work = new SimWork(cluster, agent, this::taskReturned);
    this.callbacks = new SimCallbacks(cluster, work, this::runStep, new CallbackListener());
    this.program = new SimProgram(cluster, this);
    this.hangs = new SimHangs(cluster, this);
    this.failures = new SimFailures(cluster, this, hangs);
    this.locks = new SimLocks(cluster, this, process, clock);
    this.confirmations = new ConfirmationTracker(group);
    this.renewals = new AcknowledgedRenewals(group);
  }

  void startReplica() {
    if (cluster.isReplicated(group)) {
      replica = new SimReplicaDriver(cluster, agent, clock);
      callbacks.surroundWith(replica.callbackSteps());
    }
  }

  void startWorkloads() {
    if (agent.isSupervised()) {
      supervisor =
          new SimSupervisor(cluster, agent, Supervision.onCore(group, this::drive), work::failed);
      callbacks.forwardTo(supervisor);
      supervisor.start();
    }
    program.start();
    if (cluster.has(Feature.FAILING_WORK) && !cluster.isReplicated(group)) {
      failures.start();
    }
    if (cluster.wantsLocks()) {
      locks.keepClaiming();
    }
    cluster.jobs().onStarted(this);
  }

  // ------------------------------------------------------------------ queries

  public SimAgent agent() {
    return agent;
  }

  public String group() {
    return group;
  }

  public SimWork work() {
    return work;
  }

  public SimFailures failures() {
    return failures;
  }

  public Optional<SimSupervisor> supervisor() {
    return Optional.ofNullable(supervisor);
  }

  /** Returns the latest run of the supervised program, if there was one. */
  Optional<SimCommand> command() {
    return supervisor().flatMap(SimSupervisor::command);
  }

  public boolean isOfTwin() {
    return cluster.isTwin(agent);
  }

  public SimLocks locks() {
    return locks;
  }

  public AcknowledgedRenewals renewals() {
    return renewals;
  }

  public ConfirmationTracker confirmations() {
    return confirmations;
  }

  SimHangs hangs() {
    return hangs;
  }

  SimService service() {
    return service;
  }

  SimCallbacks callbacks() {
    return callbacks;
  }

  Map<String, String> metadata() {
    return program.metadata();
  }

  long startProgressAt() {
    return startProgressAt;
  }

  /** Returns the leases that are valid by the agent's clock, even if its process is paused. */
  public List<LeaseLifecycle> validLeases() {
    return process.alive() ? service.validLeases() : List.of();
  }

  /** Returns whether a lease is being released gracefully. */
  public boolean isReleasing() {
    return process.alive()
        && work.unfinished().stream().anyMatch(each -> each.lifecycle.isReleaseRequested());
  }

  /** Returns whether the service's health checks fail, or it has noticed that it hangs. */
  public boolean isUnhealthy() {
    return unhealthy
        || hangs.isFatal()
        || failures.failsCheck()
        || (supervisor != null && supervisor.reportsHang());
  }

  public boolean isJoined() {
    return !left && agent.core().isJoined(group);
  }

  /** Returns whether the agent has begun to close, or to leave this group. */
  public boolean isClosing() {
    return closingSince != Long.MAX_VALUE;
  }

  boolean hasLeft() {
    return left;
  }

  /** Returns whether four fifths of the time for closing or leaving may have passed. */
  public boolean isNearCloseTimeout() {
    return clock.nanos() - agent.shortestCloseTimeout() / 5 * 4 >= closingSince;
  }

  // ------------------------------------------------------------------ the service's inputs

  private void runStep(Runnable action) {
    agent.runStep(
        process,
        () -> {
          if (!left) {
            action.run();
          }
        });
  }

  private void drive(BiConsumer<AgentCore, AgentInstant> input) {
    runStep(() -> input.accept(agent.core(), agent.currentInstant()));
  }

  private void taskReturned() {
    callbacks.taskReturned();
    drive((core, now) -> core.onTasksReturned(now, group));
  }

  public void resign() {
    drive((core, now) -> {
      boolean failed = cluster.random().nextBoolean();
      work.resigned(now.nanos(), failed);
      core.resign(now, group, failed, "simulated");
    });
  }

  /** Calls {@code GroupHandle.fail}, or lets the supervised program crash. */
  public void fail() {
    if (supervisor != null) {
      command().ifPresent(SimCommand::crash);
      return;
    }
    drive((core, now) -> {
      work.failed();
      core.fail(now, group, "simulated");
    });
  }

  /** Reports whether the service is ready to take a lease. */
  public void report(Readiness readiness) {
    process.run(() -> unhealthy = readiness == Readiness.UNHEALTHY);
    if (replica != null) {
      replica.setServiceReadiness(readiness);
    } else {
      drive((core, now) -> setReadiness(core, now, readiness, "simulated"));
    }
  }

  /** Reports the readiness again, after a change of a check or of the verdict on hung work. */
  void publishReadiness() {
    drive((core, now) -> setReadiness(core, now, readiness, ""));
  }

  private void setReadiness(AgentCore core, AgentInstant now, Readiness own, String detail) {
    readiness = own;
    Source source = hangs.isFatal() ? Source.WORK : Source.OTHER_WORK;
    List<Condition> conditions = new ArrayList<>();
    if (!hangs.detail().isEmpty()) {
      conditions.add(new Condition(source, Kind.HUNG, hangs.detail()));
    }
    if (failures.failsCheck()) {
      conditions.add(new Condition(Source.WORK, Kind.FAILING, "simulated"));
    }
    core.setConditions(now, group, "simulated", conditions);
    core.setReadiness(now, group, own, detail);
    core.setConditions(now, group, ConditionTable.RESYNC, List.of());
  }

  void failSlot(LeaseWork failed, String reason) {
    drive((core, now) -> {
      failed.serviceFailed = true;
      core.failSlot(now, failed.lifecycle, reason);
    });
  }

  void reportObstacle(List<Condition> obstacle) {
    drive((core, now) -> core.setConditions(now, group, "obstacle", obstacle));
  }

  /** Reports the service's replication progress. */
  void report(MemberProgress progress) {
    drive((core, now) -> core.setProgress(now, group, progress));
  }

  /** Reports the state of the service's replicated data. */
  public void report(ReplicaUpdate update, Readiness own, Verdict data) {
    Readiness ofData =
        switch (data.state()) {
          case WELL -> Readiness.READY;
          case UNKNOWN -> Readiness.SYNCING;
          case ILL -> Readiness.UNHEALTHY;
        };
    drive((core, now) -> {
      core.setReplica(now, group, update, ofData, data.reason());
      core.setReadiness(now, group, own, "");
      core.setConditions(now, group, ConditionTable.RESYNC, List.of());
    });
  }

  void confirmAfter(long nanos) {
    drive((core, now) -> core.requireSettling(now, group, nanos, false));
  }

  void claim(LockClaim.Terms terms, Runnable onChange, Consumer<LockClaim> onClaimed) {
    drive((core, now) -> onClaimed.accept(core.claim(now, group, terms, onChange)));
  }

  /** Restarts a lock's maximum hold time, and runs the action if the agent accepts that. */
  void extend(LockClaim claim, long atMostNanos, Runnable onAccepted) {
    drive((core, now) -> {
      if (core.extend(now, group, claim, atMostNanos, 0)) {
        onAccepted.run();
      }
    });
  }

  void release(LockClaim claim) {
    drive((core, now) -> core.release(now, group, claim));
  }

  /** Begins to leave the group, unless it is closing. The action runs once the work has stopped. */
  void leave(Runnable then) {
    drive((core, now) -> {
      if (!isClosing()) {
        cluster.recordCase(CoverageCase.LEFT_ONE_GROUP, !work.unfinished().isEmpty());
        afterLeaving = then;
        onClosing();
        core.leaveAsIfClosing(now, group);
      }
    });
  }

  // ------------------------------------------------------------------ events of the agent

  void onSent(OutboundMessage message) {
    confirmations.onSent(message, clock.nanos());
    renewals.onSent(message, cluster.scheduler().now());
  }

  void onSuspended() {
    confirmations.suspended();
    renewals.onSuspended();
  }

  void onClosing() {
    closingSince = Math.min(closingSince, clock.nanos());
    work.closing();
    supervisor().ifPresent(SimSupervisor::shutDown);
  }

  void onLeft() {
    left = true;
    afterLeaving.run();
  }

  /** Lets the service catch up, if it has to after the coordinators have ended its membership. */
  void onEnded() {
    if (agent.resyncs()) {
      cluster
          .scheduler()
          .after(
              cluster.random().nextInt(2_000) * SimScheduler.MILLI,
              () ->
                  drive((core, now) -> {
                    unhealthy = false;
                    setReadiness(core, now, Readiness.READY, "");
                  }));
    }
  }

  void onView(@Nullable ReplicationView view) {
    if (replica != null) {
      replica.onView(view);
    }
  }

  void closeReplica() {
    if (replica != null) {
      replica.close();
    }
  }

  private final class CallbackListener implements SimCallbacks.Listener {
    @Override
    public void turnedToSlot() {
      startProgressAt = clock.nanos();
    }

    @Override
    public void returned(LeaseLifecycle first, CallbackType type, @Nullable String error) {
      String outcome =
          error == null && type == CallbackType.ON_ACTIVE ? program.finishStart() : error;
      AgentInstant now = agent.currentInstant();
      agent.core().onCallbackReturned(now, group, first.slot(), first.epoch(), type, outcome);
    }

    @Override
    public void stoppedByForce(LeaseLifecycle first) {
      AgentInstant now = agent.currentInstant();
      agent.core().onStoppedByForce(now, group, first.slot(), first.epoch(), "simulated");
    }
  }
}
