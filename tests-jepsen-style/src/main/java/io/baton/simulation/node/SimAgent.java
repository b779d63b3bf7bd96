package io.baton.simulation.node;

import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaderHint;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.LockClaim;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.Peer;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.protocol.PromiseResponse;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.StreamCloseReason;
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
import io.baton.simulation.tracking.ConfirmationTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated service node. It runs the real {@link AgentCore} and replaces the rest of the agent's runtime with simulated streams, clock, process and callbacks.
 */
public final class SimAgent implements SimMachine {
  /** The longest close timeout of any agent. */
  public static final long LONGEST_CLOSE = 30 * SimScheduler.SECOND;

  private static final long SHORTEST_DEFAULT_CLOSE = 15 * SimScheduler.SECOND;

  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final String id;
  private final int index;
  private final Seating seating;
  private final DriftingClock clock;
  private final List<String> dead = new ArrayList<>();
  private final SimService service;
  private final CallbackThreads threads = new CallbackThreads();
  private SimProcess life;
  private SimLocks locks;
  private AgentCore core;
  private Alarm wake;
  private String incarnation = "";
  private SimNetwork.@Nullable Stream stream;
  private long streamNumber;
  private MachineSuspension slumber;
  private SimWork work;
  private SimCallbacks callbacks;
  private ConfirmationTracker confirmations = new ConfirmationTracker();
  private long closeTimeout;
  private long closingSince = Long.MAX_VALUE;
  private boolean restartsWhenClosed;
  private boolean closed;
  private boolean together;

  /**
   * The configuration of the member that an agent runs.
   * @param directory the directory that stores the proof that earlier incarnations are dead, or empty if there is none
   * @param together whether the member initially uses one callback for several slots
   * @param resyncs whether the member must catch up after its membership has ended
   */
  public record Seating(
      String group,
      String member,
      String directory,
      ReportedLocation site,
      boolean together,
      boolean resyncs) {}

  public SimAgent(
      SimulatedCluster world, int index, String id, Seating seating, DriftingClock clock) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.index = index;
    this.id = id;
    this.seating = seating;
    this.clock = clock;
    this.together = seating.together;
    this.service = new SimService(world, this, clock);
    this.life = new SimProcess(scheduler);
    this.locks = new SimLocks(world, this, life, clock);
    this.slumber = new MachineSuspension(world);
    this.work = working();
    this.callbacks = calling();
    this.core = make();
    this.wake = waking();
  }

  public String id() {
    return id;
  }

  public int index() {
    return index;
  }

  public String group() {
    return seating.group;
  }

  public String member() {
    return seating.member;
  }

  String host() {
    return seating.site.host();
  }

  @Override
  public SimProcess life() {
    return life;
  }

  private SimWork working() {
    return new SimWork(world, this, this::taskReturned);
  }

  private void taskReturned() {
    callbacks.taskReturned();
    act(life, () -> core.tick(reading()));
  }

  private SimCallbacks calling() {
    SimProcess mine = life;
    return new SimCallbacks(world, work, action -> act(mine, action), new Returns());
  }

  private long drawCloseTimeout() {
    if (!handlesReleaseRequests()) {
      return LONGEST_CLOSE;
    }
    return random.nextBoolean()
        ? CoreConfig.DEFAULT_CLOSE
        : random.nextInt(2, 10) * SimScheduler.SECOND;
  }

  private AgentCore make() {
    closeTimeout = drawCloseTimeout();
    incarnation = new UUID(random.nextLong(), random.nextLong()).toString();
    MemberConfig member =
        new MemberConfig(
            seating.group,
            seating.member,
            incarnation,
            seating.directory,
            seating.directory.isEmpty() ? List.of() : provenDead(),
            id + ":80",
            Map.of(),
            seating.site,
            Readiness.READY,
            together,
            seating.resyncs);
    List<String> endpoints = world.coordinators().stream().map(SimCoordinator::id).toList();
    return new AgentCore(
        new CoreConfig(
            incarnation,
            endpoints,
            List.of(member),
            0,
            false,
            closeTimeout,
            world.versions().comesBack(id)),
        random,
        new SimEffects());
  }

  /**
   * Returns the incarnations that this agent claims are dead. A twin sometimes has a copied directory, which lists the live original.
   */
  private List<String> provenDead() {
    List<String> proven = new ArrayList<>(dead);
    if (world.isTwin(this) && random.nextBoolean()) {
      proven.add(world.originalOf(this).incarnation);
    }
    return List.copyOf(proven);
  }

  public void start() {
    act(life, () -> core.start(reading()));
    if (world.wantsLocks()) {
      locks.keepAsking();
    }
  }

  private AgentInstant reading() {
    return new AgentInstant(clock.nanos(), slumber.count(), slumber.doubts());
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns the leases that this agent currently considers valid by its own clock, even if its process is paused.
   */
  public List<LeaseLifecycle> beliefs() {
    return life.alive() ? service.beliefs() : List.of();
  }

  /**
   * Returns whether this agent runs a release that supports feature level 3.
   */
  public boolean handlesReleaseRequests() {
    return world.versions().known(id) >= FeatureLevel.THIRD;
  }

  public SimWork work() {
    return work;
  }

  /**
   * Returns whether this agent is releasing a lease gracefully.
   */
  public boolean isReleasing() {
    return life.alive()
        && work.unfinished().stream().anyMatch(each -> each.tenure.isReleaseRequested());
  }

  public boolean isClosing() {
    return closingSince != Long.MAX_VALUE;
  }

  /**
   * Returns whether four fifths of the close timeout may have passed.
   */
  public boolean isNearCloseTimeout() {
    long timeout = closeTimeout == CoreConfig.DEFAULT_CLOSE ? SHORTEST_DEFAULT_CLOSE : closeTimeout;
    return nanos() - timeout / 5 * 4 >= closingSince;
  }

  /**
   * Returns the current time on this agent's clock.
   */
  public long nanos() {
    return clock.nanos();
  }

  /**
   * Returns a lower bound for the time until which this agent's leases are confirmed, on its own clock.
   */
  public long confirmedUntil() {
    return confirmations.until();
  }

  /**
   * Returns the true time until which the work under a lease may run.
   */
  public long trueStopOf(LeaseLifecycle tenure) {
    return clock.trueTimeOf(nanos() + tenure.remainingToStopAt(nanos()));
  }

  public SimLocks locks() {
    return locks;
  }

  /**
   * Returns the time at which a lease stops being valid, on this agent's clock.
   */
  public long endOf(LeaseLifecycle tenure) {
    long now = clock.nanos();
    return now + tenure.remainingAt(now);
  }

  /**
   * Returns the true time at which a lease stops being valid for this agent.
   */
  public long trueEndOf(LeaseLifecycle tenure) {
    return clock.trueTimeOf(endOf(tenure));
  }

  /**
   * Returns the time, on this agent's clock, beyond which no lease may be valid until it is confirmed after a suspension.
   */
  public long unconfirmedLimit() {
    return slumber.limit();
  }

  public boolean isActiveUnder(long epoch) {
    return beliefs().stream().anyMatch(tenure -> tenure.epoch() == epoch);
  }

  /**
   * Returns whether a callback for the epoch is running or still has to run.
   */
  public boolean isBusyWith(long epoch) {
    return life.alive() && service.isBusyWith(epoch);
  }

  /**
   * Returns the agent's current session ID, or 0 if it has none.
   */
  public long session() {
    return core.session();
  }

  /**
   * Returns whether this agent is running and has a working stream to the coordinator.
   */
  public boolean isConnectedTo(SimCoordinator coordinator) {
    SimNetwork.Stream current = stream;
    return life.running()
        && !closed
        && current != null
        && current.flows()
        && core.isConnected()
        && core.streamAddress().equals(coordinator.id());
  }

  public boolean joined() {
    return core.isJoined(seating.group);
  }

  // ------------------------------------------------------------------ inputs

  private void act(SimProcess mine, Runnable action) {
    mine.run(
        () -> {
          if (!closed) {
            long retry = CallbackThreads.attempt(action);
            world.acted(this);
            plan(retry);
          }
        });
  }

  private Alarm waking() {
    SimProcess mine = life;
    return new Alarm(scheduler, () -> act(mine, () -> core.tick(reading())));
  }

  private void plan(long retry) {
    long next = core.nextWakeNanos();
    if (retry != Long.MAX_VALUE) {
      next = Math.min(next, clock.nanos() + retry);
    }
    wake.set(next == Long.MAX_VALUE ? next : clock.trueTimeOf(next));
  }

  public void received(SimProcess by, long number, InboundMessage message) {
    act(
        by,
        () -> {
          world.covered(CoverageCase.OLD_STREAM_IGNORED, number < streamNumber);
          slumber.received(message);
          core.received(reading(), number, message);
          if (message instanceof InboundMessage.JoinAnswer answer && answer.refused() != null) {
            refused(answer.refused());
          }
        });
    // This runs afterwards because an acknowledgement cannot save a lease whose deadline has just
    // passed.
    by.run(
        () -> {
          if (number == streamNumber) {
            confirmations.received(message);
          }
        });
  }

  /**
   * Handles a rejected join. If the group has become sharded and rejects a single-slot listener, restarts the service with a multi-slot listener, as its operator would.
   */
  private void refused(InboundMessage.JoinRefused why) {
    if (together || why.reason() != InboundMessage.JoinRefused.Reason.INVALID) {
      return;
    }
    world.covered(CoverageCase.LISTENER_REFUSED);
    together = true;
    SimProcess mine = life;
    scheduler.after(
        SimScheduler.SECOND,
        () -> {
          if (mine == life && life.alive() && !closed) {
            crash();
            restart();
          }
        });
  }

  public void streamClosed(SimProcess by, long number, StreamCloseReason end) {
    act(by, () -> core.streamClosed(reading(), number, end));
  }

  public void hinted(SimProcess by, LeaderHint hint) {
    act(by, () -> core.leaderHint(reading(), hint));
  }

  /**
   * Handles a promise request from a peer. A dead process does not respond.
   */
  public void asked(PromiseRequest ask, Consumer<PromiseResponse> answer) {
    SimProcess mine = life;
    act(
        mine,
        () -> {
          PromiseResponse promise = core.asked(reading(), ask);
          world.observer().answered(mine, ask, promise);
          answer.accept(promise);
        });
  }

  /**
   * Returns whether the given incarnation of this agent is still running.
   */
  boolean isAlive(String someIncarnation) {
    return life.alive() && !closed && incarnation.equals(someIncarnation);
  }

  public void resign() {
    act(
        life,
        () -> {
          work.resigned(nanos());
          core.resign(reading(), seating.group, random.nextBoolean(), "simulated");
        });
  }

  /**
   * Calls {@code Agent.fail}, if this agent's release has that method.
   */
  public void fail() {
    if (handlesReleaseRequests()) {
      act(
          life,
          () -> {
            work.failed();
            core.fail(reading(), seating.group, "simulated");
          });
    }
  }

  /**
   * Reports whether the service is ready to take a lease.
   */
  public void say(Readiness readiness) {
    act(life, () -> core.setReadiness(reading(), seating.group, readiness, "simulated"));
  }

  /**
   * Reports the service's replication progress.
   */
  void say(MemberProgress progress) {
    act(life, () -> core.setProgress(reading(), seating.group, progress));
  }

  void claim(LockClaim.Terms terms, Consumer<LockClaim> onClaimed) {
    act(life, () -> onClaimed.accept(core.claim(reading(), seating.group, terms, () -> {})));
  }

  void release(LockClaim claim) {
    act(life, () -> core.release(reading(), seating.group, claim));
  }

  public void close() {
    act(
        life,
        () -> {
          closingSince = Math.min(closingSince, nanos());
          work.closing();
          core.close(reading());
        });
  }

  /**
   * Restarts the agent now, or as soon as a graceful close in progress has finished.
   */
  public void restartWhenClosed() {
    restartsWhenClosed = isClosing() && handlesReleaseRequests();
    restart();
  }

  // ------------------------------------------------------------------ faults

  @Override
  public void pause(long nanos) {
    long woken = scheduler.now() + nanos;
    for (LeaseLifecycle tenure : beliefs()) {
      world.covered(CoverageCase.PAUSED_PAST_DEADLINE, trueEndOf(tenure) < woken);
    }
    life.pause(nanos);
  }

  /**
   * Suspends the machine right after the next keepalive, or after the join of a restarted process. The response to that message must not confirm any lease afterwards.
   */
  @Override
  public void suspend(long nanos) {
    boolean joining = life.alive() && random.nextInt(3) == 0;
    if (joining) {
      crash();
      restart();
    }
    slumber.order(nanos, joining);
  }

  /**
   * Pauses the process for the duration of a suspension, which the agent detects when it resumes.
   */
  private void sleep(long nanos) {
    world.covered(CoverageCase.SUSPENDED_HOLDER, !beliefs().isEmpty());
    life.pause(nanos);
    SimProcess mine = life;
    scheduler.after(nanos, () -> woken(mine));
  }

  private void woken(SimProcess mine) {
    if (mine == life && life.alive()) {
      confirmations.suspended();
      slumber.woken();
      List<LeaseLifecycle> believed = beliefs();
      if (!believed.isEmpty()) {
        slumber.believesUntil(believed.stream().mapToLong(this::endOf).max().getAsLong());
      } else if (!joined()) {
        slumber.believesUntil(clock.nanos());
      }
    }
  }

  /**
   * Suspends the machine so that the agent cannot measure the duration, and can only detect that a suspension may have occurred.
   */
  public void loseClock(long nanos) {
    SimProcess mine = life;
    scheduler.after(
        nanos,
        () -> {
          if (mine.running()) {
            clock.slept(nanos);
            confirmations.suspended();
            slumber.wokenInDoubt(clock.nanos());
            act(mine, () -> core.tick(reading()));
          } else {
            woken(mine);
          }
        });
    life.pause(nanos);
  }

  public CallbackThreads threads() {
    return threads;
  }

  @Override
  public void crash() {
    if (life.alive()) {
      life.kill();
      service.forget();
      world.network().agentDied(this);
      dead.add(incarnation);
    }
  }

  /**
   * Starts a new process for the same member, unless the current one is still running.
   */
  @Override
  public void restart() {
    if (life.alive() && !closed) {
      return;
    }
    life.kill();
    life = new SimProcess(scheduler);
    locks = new SimLocks(world, this, life, clock);
    closed = false;
    slumber = new MachineSuspension(world);
    stream = null;
    service.forget();
    work = working();
    callbacks = calling();
    confirmations = new ConfirmationTracker();
    closingSince = Long.MAX_VALUE;
    restartsWhenClosed = false;
    core = make();
    wake = waking();
    start();
  }

  // ------------------------------------------------------------------ effects

  private final class Returns implements SimCallbacks.Listener {
    @Override
    public void returned(LeaseLifecycle first, CallbackType which, @Nullable String error) {
      core.callbackReturned(reading(), seating.group, first.slot(), first.epoch(), which, error);
    }

    @Override
    public void stoppedByForce(LeaseLifecycle first) {
      core.stoppedByForce(reading(), seating.group, first.slot(), first.epoch(), "simulated");
    }
  }

  private final class SimEffects implements CoreEffects {
    private final SimProcess mine = life;

    @Override
    public void openStream(long number, String address, OutboundMessage.Open open) {
      world.trace(id, () -> "opens " + open + " to " + address);
      world.covered(CoverageCase.RESUMED, open.session() != 0 && !beliefs().isEmpty());
      streamNumber = number;
      stream = world.network().open(SimAgent.this, world.coordinator(address), number, open);
    }

    @Override
    public void send(long number, OutboundMessage message) {
      confirmations.sent(message, nanos());
      world.releases().sent(SimAgent.this, message);
      long nanos = slumber.sent(message);
      if (nanos > 0) {
        scheduler.after(0, () -> sleep(nanos));
      }
      SimNetwork.Stream current = stream;
      if (current != null && number == streamNumber) {
        current.say(message);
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
    public void runOnActive(List<LeaseLifecycle> tenures) {
      threads.take();
      tenures.forEach(service::begin);
      tenures.forEach(work::begin);
      callbacks.begin(tenures, CallbackType.ON_ACTIVE);
      tenures.forEach(tenure -> service.keepWriting(mine, tenure));
    }

    @Override
    public void runOnPassive(List<LeaseLifecycle> tenures, Cause cause) {
      threads.take();
      tenures.forEach(tenure -> world.observer().ended(SimAgent.this, tenure, cause));
      callbacks.begin(tenures, CallbackType.ON_PASSIVE);
    }

    @Override
    public void ask(long number, Peer peer, PromiseRequest ask) {
      int asleep = slumber.count();
      world
          .network()
          .ask(
              SimAgent.this,
              world.peer(peer.address()),
              ask,
              millis ->
                  act(
                      mine,
                      () -> {
                        slumber.promised(asleep);
                        core.answered(reading(), ask.group(), number, millis);
                      }));
    }

    @Override
    public boolean hasTasksInFlight(LeaseLifecycle tenure) {
      return work.hasTask(tenure);
    }

    @Override
    public void admissionChanged(LeaseLifecycle tenure) {
      world.trace(id, () -> tenure + (tenure.isReleaseRequested() ? " is being released" : " resumes"));
      work.admissionChanged(tenure);
    }

    @Override
    public void interruptTasks(LeaseLifecycle tenure) {
      work.interruptTask(tenure);
    }

    @Override
    public void interrupt(LeaseLifecycle tenure) {
      world.trace(id, () -> "interrupts " + tenure);
      callbacks.interrupt(tenure);
    }

    @Override
    public void emergency(LeaseLifecycle tenure) {
      world.covered(CoverageCase.EMERGENCY);
    }

    @Override
    public void halt(LeaseLifecycle tenure) {
      crash();
    }

    @Override
    public void moved(LeaseLifecycle tenure) {
      boolean ending = tenure.phase() == LeaseLifecycle.Phase.STOPPING;
      world.covered(CoverageCase.ENDED_WHILE_STARTING, ending && callbacks.isStarting(tenure));
      boolean neverStarted =
          tenure.phase() == LeaseLifecycle.Phase.STOPPED && !service.started(tenure);
      world.covered(CoverageCase.REPEATED_GRANT, neverStarted && tenure.cause() == Cause.LOST);
      world.trace(id, tenure::toString);
    }

    @Override
    public void joined(String joinedGroup) {
      dead.clear();
    }

    @Override
    public void left(String group) {
      if (seating.resyncs) {
        long takes = random.nextInt(2_000) * SimScheduler.MILLI;
        Runnable done = () -> core.setReadiness(reading(), group, Readiness.READY, "");
        scheduler.after(takes, () -> act(mine, done));
      }
    }

    @Override
    public void viewChanged(String viewedGroup, int slots, List<ActiveMember> active) {}

    @Override
    public void problem(@Nullable String inGroup, @Nullable String text) {
      world.trace(id, () -> "problem: " + text);
    }

    @Override
    public void log(String line) {
      world.trace(id, () -> line);
    }

    @Override
    public void gaveUp(String unfinished) {
      world.covered(CoverageCase.CLOSE_GAVE_UP, !work.unfinished().isEmpty());
    }

    @Override
    public void closed() {
      closed = true;
      if (restartsWhenClosed) {
        scheduler.after(SimScheduler.SECOND, () -> mine.run(SimAgent.this::restart));
      }
    }
  }
}
