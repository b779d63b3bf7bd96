package io.baton.simulation.node;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.DriverRules;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.MachineSuspension;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimNetwork;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.supervised.SimSupervisor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A simulated service node: one machine, and the agent process that currently runs on it. It runs
 * the real {@link AgentCore} by the real {@link DriverRules}, with a simulated clock and process.
 * Each of its groups is a {@link SimMembership}. They share the session, the stream, the
 * connections and the callback threads.
 */
public final class SimAgent implements SimMachine {

  private static final long SHORTEST_DEFAULT_CLOSE = 15 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final String id;
  private final int index;
  private final Setup setup;
  private final DriftingClock clock;
  private final CallbackThreads threads = new CallbackThreads();
  private final List<String> deadIncarnations = new ArrayList<>();
  private final Set<String> multiSlotGroups;

  /** The latest membership in each group, even if it has been left. */
  private final Map<String, SimMembership> memberships = new LinkedHashMap<>();

  private final Set<String> neverJoined = new HashSet<>();
  private SimProcess process;
  private SimConnections connections;
  private MachineSuspension suspension;
  private SimEffects effects;
  private AgentCore core;
  private Alarm wakeAlarm;
  private String incarnation;
  private List<String> provenDead;
  private long closeTimeout;
  private boolean closing;
  private boolean restartsWhenClosed;
  private boolean closed;

  /**
   * The configuration of an agent. It has the same member ID in all of its groups.
   *
   * @param groups the agent's groups; only the first one may be replicated, and is never left
   * @param multiSlotGroups the groups in which it initially uses one callback for several slots
   * @param directory the directory that stores the proof that earlier incarnations are dead, or
   *     empty if there is none
   * @param resyncs whether the member must catch up after a membership has ended
   */
  public record Setup(
      List<String> groups,
      Set<String> multiSlotGroups,
      String member,
      String directory,
      ReportedLocation location,
      AgentKind kind,
      boolean resyncs) {}

  public SimAgent(
      SimulatedCluster cluster, int index, String id, Setup setup, DriftingClock clock) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.index = index;
    this.id = id;
    this.setup = setup;
    this.clock = clock;
    this.multiSlotGroups = new HashSet<>(setup.multiSlotGroups);
    createProcess();
  }

  private void createProcess() {
    SimProcess owner = new SimProcess(scheduler);
    process = owner;
    connections = new SimConnections(cluster, this);
    suspension = new MachineSuspension(cluster);
    effects = new SimEffects(cluster, this, suspension);
    wakeAlarm = new Alarm(scheduler, () -> runStep(owner, this::tick));
    closing = false;
    closed = false;
    restartsWhenClosed = false;
    closeTimeout = randomCloseTimeout();
    incarnation = new UUID(random.nextLong(), random.nextLong()).toString();
    provenDead = setup.directory.isEmpty() ? List.of() : claimDead();
    neverJoined.addAll(setup.groups);
    core =
        new AgentCore(
            new CoreConfig(
                incarnation,
                cluster.coordinators().stream().map(SimCoordinator::id).toList(),
                setup.groups.stream().map(this::createMembership).toList(),
                0,
                false,
                closeTimeout,
                random.nextInt(3) > 0,
                false),
            random,
            effects,
            connections,
            effects);
  }

  private MemberConfig createMembership(String group) {
    SimMembership membership = new SimMembership(cluster, this, group, clock);
    memberships.put(group, membership);
    return new MemberConfig(
        group,
        setup.member,
        incarnation,
        setup.directory,
        provenDead,
        id + ":80",
        membership.metadata(),
        setup.location,
        Readiness.READY,
        multiSlotGroups.contains(group),
        false,
        setup.resyncs,
        null,
        DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());
  }

  private long randomCloseTimeout() {
    return random.nextBoolean()
        ? CoreConfig.DEFAULT_CLOSE_TIMEOUT
        : random.nextInt(2, 10) * SimScheduler.SECOND;
  }

  /**
   * Returns the incarnations that this agent claims are dead. A twin sometimes has a copied
   * directory, which lists the live original.
   */
  private List<String> claimDead() {
    List<String> proven = new ArrayList<>(deadIncarnations);
    if (cluster.isTwin(this) && random.nextBoolean()) {
      proven.add(cluster.originalOf(this).incarnation);
    }
    return List.copyOf(proven);
  }

  public void start() {
    cluster.witnesses().onStarted(this, incarnation);
    memberships().forEach(SimMembership::startReplica);
    runStep(() -> core.start(currentInstant()));
    memberships().forEach(SimMembership::startWorkloads);
  }

  // ------------------------------------------------------------------ queries

  public String id() {
    return id;
  }

  public int index() {
    return index;
  }

  /** Returns the groups that the agent is configured for. */
  public List<String> groups() {
    return setup.groups;
  }

  /** Returns the first group, which is the only one that may be replicated. */
  public String mainGroup() {
    return setup.groups.get(0);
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

  public Collection<SimMembership> memberships() {
    return memberships.values();
  }

  public SimMembership membership(String group) {
    return Objects.requireNonNull(memberships.get(group), group);
  }

  /** Returns a random one of the agent's groups. */
  public String randomGroup() {
    return setup.groups.get(random.nextInt(setup.groups.size()));
  }

  /**
   * Returns the leases in all groups that this agent currently considers valid by its own clock,
   * even if its process is paused.
   */
  public List<LeaseLifecycle> validLeases() {
    List<LeaseLifecycle> valid = new ArrayList<>();
    for (SimMembership each : memberships()) {
      valid.addAll(each.validLeases());
    }
    return valid;
  }

  /** Returns the work of every lease whose {@code onPassive} has not returned. */
  public List<LeaseWork> unfinishedWork() {
    List<LeaseWork> unfinished = new ArrayList<>();
    for (SimMembership each : memberships()) {
      unfinished.addAll(each.work().unfinished());
    }
    return unfinished;
  }

  /** Returns whether this agent uses the whole protocol, including relays and extensions. */
  public boolean isFull() {
    return setup.kind == AgentKind.FULL;
  }

  /** Returns whether this agent's work is a program under {@code baton run}. */
  boolean isSupervised() {
    return cluster.has(Feature.SUPERVISED)
        && isFull()
        && setup.groups.size() == 1
        && multiSlotGroups.isEmpty()
        && !cluster.isReplicated(mainGroup());
  }

  public boolean handlesReleaseRequests() {
    return setup.kind.handlesReleaseRequests();
  }

  /** Returns whether this agent is releasing a lease gracefully. */
  public boolean isReleasing() {
    return memberships().stream().anyMatch(SimMembership::isReleasing);
  }

  public boolean isClosing() {
    return closing;
  }

  /** Returns a lower bound for the time that closing, or leaving a group, may take. */
  long shortestCloseTimeout() {
    return closeTimeout == CoreConfig.DEFAULT_CLOSE_TIMEOUT ? SHORTEST_DEFAULT_CLOSE : closeTimeout;
  }

  boolean resyncs() {
    return setup.resyncs;
  }

  AgentCore core() {
    return core;
  }

  AgentInstant currentInstant() {
    return new AgentInstant(clock.nanos(), suspension.count(), suspension.unmeasuredCount());
  }

  /** Returns the current time on this agent's clock. */
  public long nanos() {
    return clock.nanos();
  }

  /** Returns the true time until which the work under a lease may run. */
  public long trueStopOf(LeaseLifecycle lifecycle) {
    return clock.trueTimeOf(nanos() + lifecycle.remainingToStopAt(nanos()));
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
   * Returns the time, on this agent's clock, beyond which no lease of the group may be valid until
   * it is confirmed after a suspension.
   */
  public long unconfirmedLimit(String group) {
    return suspension.limit(group);
  }

  public boolean isActiveUnder(long epoch) {
    return validLeases().stream().anyMatch(lifecycle -> lifecycle.epoch() == epoch);
  }

  /** Returns whether a callback for the epoch is running or still has to run. */
  public boolean isBusyWith(long epoch) {
    return process.alive()
        && memberships().stream().anyMatch(each -> each.service().isBusyWith(epoch));
  }

  /** Returns the agent's current session ID, or 0 if it has none. */
  public long session() {
    return core.session();
  }

  /** Returns whether this agent is running and has a working stream to the coordinator. */
  public boolean isConnectedTo(SimCoordinator coordinator) {
    SimNetwork.Stream current = effects.stream();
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
    SimNetwork.Stream current = effects.stream();
    return current != null && current.isRelayed();
  }

  public boolean hasWaitingGrant() {
    return core.leases().stream().anyMatch(each -> each.phase() == LeaseLifecycle.Phase.WAITING);
  }

  /** Returns whether the agent has a lease under which its service is unhealthy, or gives up. */
  public boolean hasFailingRole() {
    return core.leases().stream()
        .anyMatch(each ->
            membership(each.group()).isUnhealthy()
                || each.isReleaseRequested()
                || each.phase() == LeaseLifecycle.Phase.STOPPING
                || each.phase() == LeaseLifecycle.Phase.STOPPED);
  }

  public boolean locksDependOnDeadline() {
    return memberships().stream().anyMatch(each -> each.locks().dependOnDeadline());
  }

  /** Returns whether the agent has joined all of its groups. */
  public boolean joined() {
    return memberships().stream().allMatch(SimMembership::isJoined);
  }

  /** Returns whether the given incarnation of this agent is still running. */
  boolean isAlive(String expectedIncarnation) {
    return process.alive() && !closed && incarnation.equals(expectedIncarnation);
  }

  // ------------------------------------------------------------------ inputs

  /** Runs an action that may call the core in the current process. */
  public void runStep(Runnable action) {
    runStep(process, action);
  }

  void runStep(SimProcess owner, Runnable action) {
    owner.run(() -> {
      if (!DriverRules.isFinished(core, closed)) {
        boolean failed = !CallbackThreads.attempt(action);
        cluster.onAgentStep(this);
        wakeAt(DriverRules.DEFAULT.nextWake(core, clock.nanos(), failed));
      }
    });
  }

  private void wakeAt(long nanos) {
    wakeAlarm.set(nanos == NanoTimes.NEVER ? nanos : clock.trueTimeOf(nanos));
  }

  private void tick() {
    core.tick(currentInstant());
  }

  public void received(SimProcess receiver, long number, InboundMessage message) {
    runStep(
        receiver,
        () -> {
          cluster.recordCase(CoverageCase.OLD_STREAM_IGNORED, effects.isReplaced(number));
          suspension.onReceived(message);
          if (effects.isOpen(number)) {
            memberships().forEach(each -> each.renewals().onReceived(message, scheduler.now()));
          }
          core.onMessage(currentInstant(), number, message);
          if (message instanceof InboundMessage.JoinAnswer response && response.refused() != null) {
            onJoinRejected(response.group(), response.refused());
          }
        });
    // This runs afterwards because an acknowledgement cannot save a lease whose deadline has just
    // passed. The agent ignores messages that were in flight when the stream ended.
    receiver.run(() -> {
      if (effects.isOpen(number)) {
        memberships().forEach(each -> each.confirmations().received(message));
      }
    });
  }

  /**
   * Handles a rejected join. If the group has become sharded and rejects a single-slot listener,
   * restarts the service with a multi-slot listener, as its operator would.
   */
  private void onJoinRejected(String group, InboundMessage.JoinRefused rejection) {
    if (rejection.reason() != InboundMessage.JoinRefused.Reason.INVALID
        || !multiSlotGroups.add(group)) {
      return;
    }
    cluster.recordCase(CoverageCase.LISTENER_REFUSED);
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

  /** As in the real agent, the directory keeps its proof until every group has been joined. */
  void onJoined(String group) {
    neverJoined.remove(group);
    if (neverJoined.isEmpty()) {
      deadIncarnations.clear();
    }
  }

  /**
   * Leaves one of the groups other than the main one. The agent joins it again the given time after
   * its work there has stopped.
   */
  public void leaveGroup(long nanos) {
    int others = setup.groups.size() - 1;
    if (others > 0) {
      String group = setup.groups.get(1 + random.nextInt(others));
      SimProcess owner = process;
      membership(group).leave(() -> scheduler.after(nanos, () -> owner.run(() -> join(group))));
    }
  }

  private void join(String group) {
    if (!closing) {
      MemberConfig config = createMembership(group);
      runStep(() -> core.join(currentInstant(), config));
      membership(group).startWorkloads();
    }
  }

  public void close() {
    runStep(() -> {
      closing = true;
      memberships().forEach(SimMembership::onClosing);
      core.close(currentInstant());
    });
  }

  void onClosed() {
    closed = true;
    memberships().forEach(SimMembership::closeReplica);
    memberships().forEach(each -> each.supervisor().ifPresent(SimSupervisor::onAgentClosed));
    if (restartsWhenClosed) {
      SimProcess owner = process;
      scheduler.after(SimScheduler.SECOND, () -> owner.run(this::restart));
    }
  }

  /** Restarts the agent now, or as soon as a graceful close in progress has finished. */
  public void restartWhenClosed() {
    restartsWhenClosed = isClosing();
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
  void sleep(long nanos) {
    cluster.recordCase(CoverageCase.SUSPENDED_HOLDER, !validLeases().isEmpty());
    process.pause(nanos);
    SimProcess owner = process;
    scheduler.after(nanos, () -> woken(owner));
  }

  private void woken(SimProcess owner) {
    if (owner == process && process.alive()) {
      memberships().forEach(SimMembership::onSuspended);
      suspension.onResume();
      for (SimMembership each : memberships()) {
        List<LeaseLifecycle> valid = each.validLeases();
        if (!valid.isEmpty()) {
          long end = valid.stream().mapToLong(this::endOf).max().getAsLong();
          suspension.limitValidityTo(each.group(), end);
        } else if (!each.isJoined()) {
          suspension.limitValidityTo(each.group(), clock.nanos());
        }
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
            memberships().forEach(SimMembership::onSuspended);
            suspension.onUnmeasuredResume(setup.groups, clock.nanos());
            runStep(owner, this::tick);
          } else {
            woken(owner);
          }
        });
    process.pause(nanos);
  }

  public CallbackThreads threads() {
    return threads;
  }

  @Override
  public void crash() {
    if (process.alive()) {
      process.kill();
      cluster.network().agentDied(this);
      deadIncarnations.add(incarnation);
      cluster.witnesses().onCrashed(this, incarnation);
      memberships().forEach(SimMembership::closeReplica);
    }
  }

  /** Starts a new process for the same member, unless the current one is still running. */
  @Override
  public void restart() {
    if (process.alive() && !closed) {
      return;
    }
    process.kill();
    createProcess();
    start();
  }
}
