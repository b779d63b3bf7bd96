package io.baton.simulation.node;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.health.ReadinessEvaluator;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.KnownLeader;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.NanoTimes;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.StreamCloseReason;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.takeover.ReportedObstacle;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.MachineSuspension;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimNetwork;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.replication.SimReplicaDriver;
import io.baton.simulation.tracking.AcknowledgedRenewals;
import io.baton.simulation.tracking.ConfirmationTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated service node. It runs the real {@link AgentCore} and replaces the rest of the agent's
 * runtime with simulated streams, clock, process and callbacks.
 */
public final class SimAgent implements SimMachine {
  /** The longest close timeout of any agent. */
  public static final long LONGEST_CLOSE = 30 * SimScheduler.SECOND;

  private static final long SHORTEST_DEFAULT_CLOSE = 15 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final String id;
  private final int index;
  private final MemberSetup setup;
  private final DriftingClock clock;
  private final List<String> deadIncarnations = new ArrayList<>();
  private final SimService service;
  private final CallbackThreads threads = new CallbackThreads();
  private SimProcess process;
  private SimLocks locks;
  private SimConnections connections;
  private AgentCore core;
  private Alarm wakeAlarm;
  private String incarnation = "";
  private SimNetwork.@Nullable Stream stream;
  private long streamNumber;
  private MachineSuspension suspension;
  private SimWork work;
  private SimProgram program;
  private SimCallbacks callbacks;
  private ConfirmationTracker confirmations = new ConfirmationTracker();
  private AcknowledgedRenewals renewals = new AcknowledgedRenewals();
  private @Nullable SimReplicaDriver replica;
  private long startProgressAt = NanoTimes.DISTANT_PAST;
  private long closeTimeout;
  private long closingSince = Long.MAX_VALUE;
  private boolean restartsWhenClosed;
  private boolean closed;
  private boolean multiSlot;

  /**
   * The configuration of the member that an agent runs.
   *
   * @param directory the directory that stores the proof that earlier incarnations are dead, or
   *     empty if there is none
   * @param multiSlot whether the member initially uses one callback for several slots
   * @param resyncs whether the member must catch up after its membership has ended
   */
  public record MemberSetup(
      String group,
      String member,
      String directory,
      ReportedLocation location,
      boolean multiSlot,
      boolean resyncs) {}

  public SimAgent(
      SimulatedCluster cluster, int index, String id, MemberSetup setup, DriftingClock clock) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.index = index;
    this.id = id;
    this.setup = setup;
    this.clock = clock;
    this.multiSlot = setup.multiSlot;
    this.service = new SimService(cluster, this, clock);
    this.process = new SimProcess(scheduler);
    this.locks = new SimLocks(cluster, this, process, clock);
    this.connections = new SimConnections(cluster, this);
    this.suspension = new MachineSuspension(cluster);
    this.work = newWork();
    this.callbacks = newCallbacks();
    this.program = new SimProgram(cluster, this);
    this.core = newCore();
    this.wakeAlarm = newWakeAlarm();
  }

  public String id() {
    return id;
  }

  public int index() {
    return index;
  }

  public String group() {
    return setup.group;
  }

  public String member() {
    return setup.member;
  }

  public String host() {
    return setup.location.host();
  }

  public String zone() {
    return setup.location.zone();
  }

  @Override
  public SimProcess process() {
    return process;
  }

  private SimWork newWork() {
    return new SimWork(cluster, this, this::taskReturned);
  }

  private void taskReturned() {
    callbacks.taskReturned();
    runStep(process, () -> core.onTasksReturned(currentInstant(), group()));
  }

  private SimCallbacks newCallbacks() {
    SimProcess owner = process;
    return new SimCallbacks(
        cluster, work, action -> runStep(owner, action), new CallbackListener());
  }

  private long randomCloseTimeout() {
    if (!handlesReleaseRequests()) {
      return LONGEST_CLOSE;
    }
    return random.nextBoolean()
        ? CoreConfig.DEFAULT_CLOSE_TIMEOUT
        : random.nextInt(2, 10) * SimScheduler.SECOND;
  }

  private AgentCore newCore() {
    closeTimeout = randomCloseTimeout();
    incarnation = new UUID(random.nextLong(), random.nextLong()).toString();
    MemberConfig member =
        new MemberConfig(
            setup.group,
            setup.member,
            incarnation,
            setup.directory,
            setup.directory.isEmpty() ? List.of() : provenDead(),
            id + ":80",
            program.metadata(),
            setup.location,
            Readiness.READY,
            multiSlot,
            false,
            setup.resyncs,
            null,
            StartConfirmation.DEFAULT_TRIAL_NANOS);
    List<String> endpoints = cluster.coordinators().stream().map(SimCoordinator::id).toList();
    return new AgentCore(
        new CoreConfig(
            incarnation,
            endpoints,
            List.of(member),
            0,
            false,
            closeTimeout,
            cluster.upgrades().announcesReturn(id),
            true,
            false),
        random,
        new SimEffects());
  }

  /**
   * Returns the incarnations that this agent claims are dead. A twin sometimes has a copied
   * directory, which lists the live original.
   */
  private List<String> provenDead() {
    List<String> proven = new ArrayList<>(deadIncarnations);
    if (cluster.isTwin(this) && random.nextBoolean()) {
      proven.add(cluster.originalOf(this).incarnation);
    }
    return List.copyOf(proven);
  }

  public void start() {
    cluster.witnesses().onStarted(this, incarnation);
    if (cluster.isReplicated(group())) {
      replica = new SimReplicaDriver(cluster, this, clock);
      callbacks.surroundWith(replica.callbackSteps());
    }
    runStep(process, () -> core.start(currentInstant()));
    program.start();
    if (cluster.wantsLocks()) {
      locks.keepClaiming();
    }
    cluster.jobs().onAgentStarted(this);
  }

  private AgentInstant currentInstant() {
    return new AgentInstant(clock.nanos(), suspension.count(), suspension.unmeasuredCount());
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns the leases that this agent currently considers valid by its own clock, even if its
   * process is paused.
   */
  public List<LeaseLifecycle> validLeases() {
    return process.alive() ? service.validLeases() : List.of();
  }

  /** Returns whether this agent runs a release that supports feature level 3. */
  public boolean handlesReleaseRequests() {
    return cluster.upgrades().supportedLevel(id) >= FeatureLevel.THIRD;
  }

  public SimWork work() {
    return work;
  }

  /** Returns whether this agent is releasing a lease gracefully. */
  public boolean isReleasing() {
    return process.alive()
        && work.unfinished().stream().anyMatch(each -> each.lifecycle.isReleaseRequested());
  }

  public boolean isClosing() {
    return closingSince != Long.MAX_VALUE;
  }

  /** Returns whether four fifths of the close timeout may have passed. */
  public boolean isNearCloseTimeout() {
    long timeout =
        closeTimeout == CoreConfig.DEFAULT_CLOSE_TIMEOUT ? SHORTEST_DEFAULT_CLOSE : closeTimeout;
    return nanos() - timeout / 5 * 4 >= closingSince;
  }

  /** Returns the current time on this agent's clock. */
  public long nanos() {
    return clock.nanos();
  }

  /**
   * Returns a lower bound for the time until which this agent's leases are confirmed, on its own
   * clock.
   */
  public long confirmedUntil() {
    return confirmations.until();
  }

  /** Returns the true time until which the work under a lease may run. */
  public long trueStopOf(LeaseLifecycle lifecycle) {
    return clock.trueTimeOf(nanos() + lifecycle.remainingToStopAt(nanos()));
  }

  public AcknowledgedRenewals renewals() {
    return renewals;
  }

  public SimLocks locks() {
    return locks;
  }

  /** Returns the time at which a lease stops being valid, on this agent's clock. */
  public long endOf(LeaseLifecycle lifecycle) {
    long now = clock.nanos();
    return now + lifecycle.remainingAt(now);
  }

  /** Returns the true time at which a lease stops being valid for this agent. */
  public long trueEndOf(LeaseLifecycle lifecycle) {
    return clock.trueTimeOf(endOf(lifecycle));
  }

  /**
   * Returns the time, on this agent's clock, beyond which no lease may be valid until it is
   * confirmed after a suspension.
   */
  public long unconfirmedLimit() {
    return suspension.limit();
  }

  public boolean isActiveUnder(long epoch) {
    return validLeases().stream().anyMatch(lifecycle -> lifecycle.epoch() == epoch);
  }

  /** Returns whether a callback for the epoch is running or still has to run. */
  public boolean isBusyWith(long epoch) {
    return process.alive() && service.isBusyWith(epoch);
  }

  /** Returns the agent's current session ID, or 0 if it has none. */
  public long session() {
    return core.session();
  }

  /** Returns whether this agent is running and has a working stream to the coordinator. */
  public boolean isConnectedTo(SimCoordinator coordinator) {
    SimNetwork.Stream current = stream;
    return process.isRunning()
        && !closed
        && current != null
        && current.isFlowing()
        && core.isConnected()
        && current.server() == coordinator;
  }

  public SimConnections connections() {
    return connections;
  }

  boolean isRelayed() {
    return stream != null && stream.isRelayed();
  }

  public boolean hasWaitingGrant() {
    return core.leases().stream().anyMatch(each -> each.phase() == LeaseLifecycle.Phase.WAITING);
  }

  /** Returns whether a later deadline would help one of the agent's leases or locks. */
  public boolean dependsOnDeadline() {
    return hasWaitingGrant()
        || core.leases().stream().anyMatch(LeaseLifecycle::isRenewed)
        || locks.dependOnDeadline();
  }

  public boolean joined() {
    return core.isJoined(setup.group);
  }

  // ------------------------------------------------------------------ inputs

  /** Runs an action that may call the core in the current process. */
  public void runStep(Runnable action) {
    runStep(process, action);
  }

  /** Like the real engine, the core keeps running for work that outlives a timed-out close. */
  private void runStep(SimProcess owner, Runnable action) {
    owner.run(
        () -> {
          if (!closed || !work.unfinished().isEmpty()) {
            long retry = CallbackThreads.attempt(action);
            cluster.onAgentStep(this);
            scheduleWakeUp(retry);
          }
        });
  }

  private Alarm newWakeAlarm() {
    SimProcess owner = process;
    return new Alarm(scheduler, () -> runStep(owner, () -> core.tick(currentInstant())));
  }

  private void scheduleWakeUp(long retry) {
    long next = core.nextWakeNanos();
    if (retry != Long.MAX_VALUE) {
      next = Math.min(next, clock.nanos() + retry);
    }
    if (next < clock.nanos()) {
      // The core may name the distant past, whose conversion would overflow.
      wakeAlarm.set(scheduler.now());
    } else {
      wakeAlarm.set(next == Long.MAX_VALUE ? next : clock.trueTimeOf(next));
    }
  }

  private boolean isOpen(long number) {
    return number == streamNumber && stream != null && !stream.hasEnded();
  }

  public void received(SimProcess receiver, long number, InboundMessage message) {
    runStep(
        receiver,
        () -> {
          cluster.recordCase(CoverageCase.OLD_STREAM_IGNORED, number < streamNumber);
          suspension.onReceived(message);
          if (isOpen(number)) {
            renewals.onReceived(message, cluster.scheduler().now());
          }
          core.onMessage(currentInstant(), number, message);
          if (message instanceof InboundMessage.JoinAnswer response && response.refused() != null) {
            onJoinRejected(response.refused());
          }
        });
    // This runs afterwards because an acknowledgement cannot save a lease whose deadline has just
    // passed. The agent ignores messages that were in flight when the stream ended.
    receiver.run(
        () -> {
          if (isOpen(number)) {
            confirmations.received(message);
          }
        });
  }

  /**
   * Handles a rejected join. If the group has become sharded and rejects a single-slot listener,
   * restarts the service with a multi-slot listener, as its operator would.
   */
  private void onJoinRejected(InboundMessage.JoinRefused rejection) {
    if (multiSlot || rejection.reason() != InboundMessage.JoinRefused.Reason.INVALID) {
      return;
    }
    cluster.recordCase(CoverageCase.LISTENER_REFUSED);
    multiSlot = true;
    SimProcess owner = process;
    scheduler.after(
        SimScheduler.SECOND,
        () -> {
          if (owner == process && process.alive() && !closed) {
            crash();
            restart();
          }
        });
  }

  public void streamClosed(SimProcess receiver, long number, StreamCloseReason end) {
    runStep(receiver, () -> core.onStreamClosed(currentInstant(), number, end));
  }

  public void onLeaderHint(SimProcess receiver, KnownLeader hint) {
    runStep(receiver, () -> core.onLeaderHint(currentInstant(), hint));
  }

  /** Handles a promise request from a peer. A dead process does not respond. */
  public void onRequest(PromiseRequest ask, Consumer<PromiseResponse> response) {
    SimProcess owner = process;
    runStep(
        owner,
        () -> {
          PromiseResponse promise = core.onPromiseRequest(currentInstant(), ask);
          cluster.observer().onResponse(owner, ask, promise);
          response.accept(promise);
        });
  }

  /** Returns whether the given incarnation of this agent is still running. */
  boolean isAlive(String expectedIncarnation) {
    return process.alive() && !closed && incarnation.equals(expectedIncarnation);
  }

  public void resign() {
    runStep(
        process,
        () -> {
          work.resigned(nanos());
          core.resign(currentInstant(), setup.group, random.nextBoolean(), "simulated");
        });
  }

  /** Calls {@code Agent.fail}, if this agent's release has that method. */
  public void fail() {
    if (handlesReleaseRequests()) {
      runStep(
          process,
          () -> {
            work.failed();
            core.fail(currentInstant(), setup.group, "simulated");
          });
    }
  }

  /** Reports whether the service is ready to take a lease. */
  public void report(Readiness readiness) {
    if (replica != null) {
      replica.setServiceReadiness(readiness);
      return;
    }
    runStep(
        process, () -> core.setReadiness(currentInstant(), setup.group, readiness, "simulated"));
  }

  void report(ReportedObstacle obstacle) {
    runStep(() -> core.setObstacle(currentInstant(), setup.group, obstacle));
  }

  /** Reports the service's replication progress. */
  void report(MemberProgress progress) {
    runStep(process, () -> core.setProgress(currentInstant(), setup.group, progress));
  }

  /** Reports the state of the service's replicated data. */
  public void report(ReplicaUpdate update, ReadinessEvaluator.Result result) {
    runStep(
        () ->
            core.setReplica(
                currentInstant(), setup.group, update, result.readiness(), result.detail()));
  }

  void confirmAfter(long nanos) {
    runStep(() -> core.confirmAfter(currentInstant(), setup.group, nanos));
  }

  void claim(LockClaim.Terms terms, Runnable onChange, Consumer<LockClaim> onClaimed) {
    runStep(
        process,
        () -> onClaimed.accept(core.claim(currentInstant(), setup.group, terms, onChange)));
  }

  void release(LockClaim claim) {
    runStep(process, () -> core.release(currentInstant(), setup.group, claim));
  }

  public void close() {
    runStep(
        process,
        () -> {
          closingSince = Math.min(closingSince, nanos());
          work.closing();
          core.close(currentInstant());
        });
  }

  /** Restarts the agent now, or as soon as a graceful close in progress has finished. */
  public void restartWhenClosed() {
    restartsWhenClosed = isClosing() && handlesReleaseRequests();
    restart();
  }

  // ------------------------------------------------------------------ faults

  @Override
  public void pause(long nanos) {
    long woken = scheduler.now() + nanos;
    for (LeaseLifecycle lifecycle : validLeases()) {
      cluster.recordCase(CoverageCase.PAUSED_PAST_DEADLINE, trueEndOf(lifecycle) < woken);
    }
    process.pause(nanos);
  }

  /**
   * Suspends the machine right after the next keepalive, or after the join of a restarted process.
   * The response to that message must not confirm any lease afterwards.
   */
  @Override
  public void suspend(long nanos) {
    boolean joining = process.alive() && random.nextInt(3) == 0;
    if (joining) {
      crash();
      restart();
    }
    suspension.schedule(nanos, joining);
  }

  /**
   * Pauses the process for the duration of a suspension, which the agent detects when it resumes.
   */
  private void sleep(long nanos) {
    cluster.recordCase(CoverageCase.SUSPENDED_HOLDER, !validLeases().isEmpty());
    process.pause(nanos);
    SimProcess owner = process;
    scheduler.after(nanos, () -> woken(owner));
  }

  private void woken(SimProcess owner) {
    if (owner == process && process.alive()) {
      recordSuspension();
      suspension.onResume();
      List<LeaseLifecycle> valid = validLeases();
      if (!valid.isEmpty()) {
        suspension.limitValidityTo(valid.stream().mapToLong(this::endOf).max().getAsLong());
      } else if (!joined()) {
        suspension.limitValidityTo(clock.nanos());
      }
    }
  }

  /**
   * Suspends the machine so that the agent cannot measure the duration, and can only detect that a
   * suspension may have occurred.
   */
  public void loseClock(long nanos) {
    SimProcess owner = process;
    scheduler.after(
        nanos,
        () -> {
          if (owner.isRunning()) {
            clock.onSuspended(nanos);
            recordSuspension();
            suspension.onUnmeasuredResume(clock.nanos());
            runStep(owner, () -> core.tick(currentInstant()));
          } else {
            woken(owner);
          }
        });
    process.pause(nanos);
  }

  private void recordSuspension() {
    confirmations.suspended();
    renewals.onSuspended();
  }

  public CallbackThreads threads() {
    return threads;
  }

  @Override
  public void crash() {
    if (process.alive()) {
      process.kill();
      service.clear();
      cluster.network().agentDied(this);
      deadIncarnations.add(incarnation);
      cluster.witnesses().onCrashed(this, incarnation);
      closeReplica();
    }
  }

  private void closeReplica() {
    if (replica != null) {
      replica.close();
    }
  }

  /** Starts a new process for the same member, unless the current one is still running. */
  @Override
  public void restart() {
    if (process.alive() && !closed) {
      return;
    }
    process.kill();
    process = new SimProcess(scheduler);
    locks = new SimLocks(cluster, this, process, clock);
    connections = new SimConnections(cluster, this);
    closed = false;
    suspension = new MachineSuspension(cluster);
    stream = null;
    service.clear();
    work = newWork();
    callbacks = newCallbacks();
    confirmations = new ConfirmationTracker();
    renewals = new AcknowledgedRenewals();
    closingSince = Long.MAX_VALUE;
    restartsWhenClosed = false;
    program = new SimProgram(cluster, this);
    core = newCore();
    wakeAlarm = newWakeAlarm();
    start();
  }

  // ------------------------------------------------------------------ effects

  private final class CallbackListener implements SimCallbacks.Listener {
    @Override
    public void turnedToSlot() {
      startProgressAt = nanos();
    }

    @Override
    public void returned(LeaseLifecycle first, CallbackType type, @Nullable String error) {
      String outcome =
          error == null && type == CallbackType.ON_ACTIVE ? program.finishStart(first) : error;
      core.onCallbackReturned(
          currentInstant(), setup.group, first.slot(), first.epoch(), type, outcome);
    }

    @Override
    public void stoppedByForce(LeaseLifecycle first) {
      core.onStoppedByForce(
          currentInstant(), setup.group, first.slot(), first.epoch(), "simulated");
    }
  }

  private final class SimEffects implements CoreEffects {
    private final SimProcess owner = process;

    @Override
    public void openStream(long number, String address, OutboundMessage.Open open) {
      cluster.trace(id, () -> "opens " + open + " to " + address);
      cluster.recordCase(CoverageCase.RESUMED, open.session() != 0 && !validLeases().isEmpty());
      streamNumber = number;
      stream = cluster.network().open(SimAgent.this, cluster.coordinator(address), number, open);
    }

    @Override
    public void send(long number, OutboundMessage message) {
      confirmations.onSent(message, nanos());
      renewals.onSent(message, scheduler.now());
      cluster.releases().onSent(SimAgent.this, message);
      long nanos = suspension.sent(message);
      if (nanos > 0) {
        scheduler.after(0, () -> sleep(nanos));
      }
      SimNetwork.Stream current = stream;
      if (current != null && number == streamNumber) {
        current.sendToCoordinator(message);
      }
    }

    @Override
    public void closeStream(long number) {
      SimNetwork.Stream current = stream;
      if (current != null && number == streamNumber) {
        current.closedByAgent();
        stream = null;
      }
    }

    @Override
    public Connections connections() {
      return connections;
    }

    @Override
    public void requestExtension(String address, ExtensionRequest request) {
      int suspensionsAtRequest = suspension.count();
      long sentAt = scheduler.now();
      Runnable confirm =
          () -> {
            suspension.onResponse(suspensionsAtRequest);
            renewals.onConfirmed(sentAt);
            core.onExtended(currentInstant(), request.number());
          };
      cluster.trace(id, () -> "asks " + address + " to extend " + request.ticket().index());
      connections.extend(cluster.coordinator(address), request, () -> runStep(owner, confirm));
    }

    @Override
    public void runOnActive(List<LeaseLifecycle> lifecycles) {
      threads.acquire();
      lifecycles.forEach(service::begin);
      lifecycles.forEach(work::begin);
      callbacks.begin(lifecycles, CallbackType.ON_ACTIVE);
      lifecycles.forEach(lifecycle -> service.keepWriting(owner, lifecycle));
    }

    @Override
    public void runOnPassive(List<LeaseLifecycle> lifecycles, Cause cause) {
      threads.acquire();
      lifecycles.forEach(lifecycle -> cluster.observer().onEnded(SimAgent.this, lifecycle, cause));
      callbacks.begin(lifecycles, CallbackType.ON_PASSIVE);
    }

    @Override
    public void requestPromise(long number, PeerMember peer, PromiseRequest ask) {
      int suspensionsAtRequest = suspension.count();
      cluster
          .network()
          .requestPromise(
              SimAgent.this,
              cluster.peer(peer.address()),
              ask,
              millis ->
                  runStep(
                      owner,
                      () -> {
                        suspension.onResponse(suspensionsAtRequest);
                        core.onPromiseResponse(currentInstant(), ask.group(), number, millis);
                      }));
    }

    @Override
    public boolean hasTasksInFlight(LeaseLifecycle lifecycle) {
      return work.hasTask(lifecycle);
    }

    @Override
    public long lastStartProgress(LeaseLifecycle lifecycle) {
      return startProgressAt;
    }

    @Override
    public void admissionChanged(LeaseLifecycle lifecycle) {
      cluster.trace(
          id,
          () -> lifecycle + (lifecycle.isReleaseRequested() ? " is being released" : " resumes"));
      work.admissionChanged(lifecycle);
    }

    @Override
    public void interruptTasks(LeaseLifecycle lifecycle) {
      work.interruptTask(lifecycle);
    }

    @Override
    public void interrupt(LeaseLifecycle lifecycle) {
      cluster.trace(id, () -> "interrupts " + lifecycle);
      callbacks.interrupt(lifecycle);
    }

    @Override
    public void runEmergencyHook(LeaseLifecycle lifecycle) {
      cluster.recordCase(CoverageCase.EMERGENCY);
    }

    @Override
    public void halt(LeaseLifecycle lifecycle) {
      crash();
    }

    @Override
    public void phaseChanged(LeaseLifecycle lifecycle) {
      boolean ending = lifecycle.phase() == LeaseLifecycle.Phase.STOPPING;
      cluster.recordCase(
          CoverageCase.ENDED_WHILE_STARTING, ending && callbacks.isStarting(lifecycle));
      boolean neverStarted =
          lifecycle.phase() == LeaseLifecycle.Phase.STOPPED && !service.hasStarted(lifecycle);
      cluster.recordCase(
          CoverageCase.REPEATED_GRANT, neverStarted && lifecycle.cause() == Cause.LOST);
      cluster.trace(id, lifecycle::toString);
    }

    @Override
    public void groupJoined(String joinedGroup) {
      deadIncarnations.clear();
    }

    @Override
    public void membershipEnded(String group) {
      if (setup.resyncs) {
        long catchUpNanos = random.nextInt(2_000) * SimScheduler.MILLI;
        Runnable done = () -> core.setReadiness(currentInstant(), group, Readiness.READY, "");
        scheduler.after(catchUpNanos, () -> runStep(owner, done));
      }
    }

    @Override
    public void replicationAssigned(String group, @Nullable ReplicationView view) {
      if (replica != null) {
        replica.onView(view);
      }
    }

    @Override
    public void viewChanged(String viewedGroup, int slots, List<ActiveMember> active) {}

    @Override
    public void reportProblem(@Nullable String inGroup, @Nullable AgentProblem problem) {
      cluster.trace(id, () -> "problem: " + problem);
    }

    @Override
    public void log(String line) {
      cluster.trace(id, () -> line);
    }

    @Override
    public void closeTimedOut(String unfinished) {
      cluster.recordCase(CoverageCase.CLOSE_GAVE_UP, !work.unfinished().isEmpty());
    }

    @Override
    public void closed() {
      closed = true;
      closeReplica();
      if (restartsWhenClosed) {
        scheduler.after(SimScheduler.SECOND, () -> owner.run(SimAgent.this::restart));
      }
    }
  }
}
