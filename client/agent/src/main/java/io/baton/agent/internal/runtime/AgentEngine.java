package io.baton.agent.internal.runtime;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.health.MemberHealth;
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
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaderHint;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.protocol.PromiseResponse;
import io.baton.agent.internal.protocol.StreamCloseReason;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Drives an {@link AgentCore} under a single lock, which is this object's monitor. Any thread may submit an input. The lock is held only for microseconds, because the core's effects are handed to other threads or deferred until the lock is released. After every input, the watchdog's alarm is set to the core's next wake-up time.
 */
public final class AgentEngine {
  /**
   * The minimum time between two wake-ups, so that the core cannot cause a busy loop.
   */
  private static final long SHORTEST_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The delay before a retry after a local failure, such as a shortage of threads.
   */
  private static final long SHORTEST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final int WHOLE_PERMILLE = 1_000;

  private final SharedRuntime runtime;
  private final @Nullable StateDirectory directory;
  private final GroupRuntimes seats = new GroupRuntimes();
  private final Map<String, MemberHealth> health = new LinkedHashMap<>();
  private final Set<String> unjoined = new LinkedHashSet<>();
  private final EffectDispatcher outputs;
  private final AgentCore core;
  private final DeadlineWatchdog.Alarm alarm;
  private final SerialExecutor housekeeping;
  private final Queue<BiConsumer<AgentCore, AgentInstant>> returns = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> afterwards = new ConcurrentLinkedQueue<>();
  private final PortAccessWatch audience;
  private final AgentMeters meters;
  private final MemberPorts ports;
  private final Consumer<LeaderHint> hints = this::hint;
  private Set<String> coordinators = Set.of();
  private Runnable afterInput = () -> {};
  private boolean stopped;
  private final boolean local;
  private volatile @Nullable BiConsumer<AgentCore, AgentInstant> closing;

  AgentEngine(AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    this.runtime = runtime;
    this.directory = directory;
    this.local = settings.isLocal();
    this.housekeeping = new SerialExecutor(runtime.blocking(), runtime.log());
    String incarnation = directory == null ? UUID.randomUUID().toString() : directory.incarnation();
    List<MemberConfig> members = new ArrayList<>();
    for (GroupSettings group : settings.groups()) {
      CallbackDispatcher calls = new CallbackDispatcher(runtime.callbacks(), runtime.spare());
      GroupRuntime seat =
          new GroupRuntime(
              group,
              runtime.clock(),
              calls,
              afterwards::add,
              () -> healthOf(group.group()),
              () -> returned(AgentCore::tick));
      seats.add(group.group(), seat);
      health.put(
          group.group(), new MemberHealth(group, runtime, new HealthListener(group.group())));
      members.add(
          seat.config(
              incarnation,
              directory == null ? "" : directory.identity(),
              directory == null ? List.of() : directory.predecessors()));
    }
    unjoined.addAll(seats.names());
    this.outputs = new EffectDispatcher(new FromThreads(), seats, runtime, settings);
    this.core =
        new AgentCore(
            new CoreConfig(
                UUID.randomUUID().toString(),
                local ? List.of(LocalCoordinator.ADDRESS) : settings.endpoints(),
                members,
                settings.margin().toNanos(),
                settings.haltWhenStuck(),
                settings.closeNanos(),
                settings.comesBack()),
            new SplittableRandom(),
            outputs);
    this.alarm = runtime.watchdog().alarm(this::wake);
    this.audience = new PortAccessWatch(runtime, this::leader);
    this.meters = new AgentMeters(this, outputs.tally(), runtime.channels().credentials());
    this.ports =
        new MemberPorts(
            settings,
            runtime,
            audience,
            new RoleEndpoints(seats.names(), this::look),
            meters,
            this::asked);
  }

  private synchronized Optional<String> leader() {
    return core.isConnected() && !local ? Optional.of(core.streamAddress()) : Optional.empty();
  }

  /**
   * Returns the member's current state in the group, for the role endpoints and the metrics.
   */
  synchronized RoleSnapshot look(String group) {
    GroupRuntime seat = seats.get(group);
    Optional<HeldLease> lease = seat.active().held();
    ReadinessEvaluator.Told told = seat.fitness().told();
    return new RoleSnapshot(
        group,
        seat.settings().member(),
        lease.map(HeldLease::epoch).orElse(0L),
        lease.map(held -> held.remaining().toMillis()).orElse(0L),
        seat.isStopping(),
        !unjoined.contains(group),
        core.isConnected(),
        seat.isStuck(),
        told.readiness(),
        told.why(),
        seat.picture().active());
  }

  /**
   * Sets an action that runs under the lock after each input. Must be called before {@link #start}.
   */
  void afterInput(Runnable look) {
    afterInput = look;
  }

  void start() {
    drive(AgentCore::start);
    seats.names().forEach(group -> fitness(group, fitness -> fitness)); // passes the reason to the core as well
    health.values().forEach(MemberHealth::start);
  }

  /**
   * Submits an input to the core. All inputs must go through this method. The alarm is set even if the input fails, so the next tick completes the remaining work.
   */
  public void drive(BiConsumer<AgentCore, AgentInstant> input) {
    try {
      driveLocked(input);
    } finally {
      doAfterwards();
    }
  }

  /**
   * Submits an input to the core as {@link #drive} does, and returns the input's result.
   */
  public <T> T ask(BiFunction<AgentCore, AgentInstant, T> input) {
    AtomicReference<T> answer = new AtomicReference<>();
    drive((c, now) -> answer.set(input.apply(c, now)));
    return Objects.requireNonNull(answer.get());
  }

  private synchronized void driveLocked(BiConsumer<AgentCore, AgentInstant> input) {
    AgentInstant now = runtime.clock().reading();
    long retry = now.nanos() + SHORTEST_RETRY_NANOS;
    boolean failed = true;
    try {
      takeReturns(now);
      BiConsumer<AgentCore, AgentInstant> close = closing;
      if (close != null) {
        close.accept(core, now);
      }
      input.accept(core, now);
      failed = false;
    } finally {
      long soonest = now.nanos() + SHORTEST_SLEEP_NANOS;
      long wake = failed ? retry : Math.max(soonest, core.nextWakeNanos());
      for (GroupRuntime seat : seats.all()) {
        wake = Math.min(wake, seat.calls().look(now.nanos()));
      }
      boolean sent = outputs.retry();
      boolean kept = housekeeping.retry();
      alarm.setTo(sent && kept ? wake : Math.min(wake, retry));
    }
    listenToCoordinators();
    for (String group : seats.names()) {
      outputs.troubles().look(group, core.obstacle(group), why -> causeOf(group, why), now.nanos());
    }
    afterInput.run();
  }

  /**
   * Returns the exception behind a reported problem, or null if there is none.
   */
  private @Nullable Throwable causeOf(String group, String why) {
    Throwable ofCheck = healthOf(group).causeOf(why);
    return ofCheck == null ? seats.get(group).causeOf(why) : ofCheck;
  }

  /**
   * Passes queued callback results to the core. A result stays queued until the core has accepted it, because a lost result would block all further callbacks.
   */
  private void takeReturns(AgentInstant now) {
    for (var next = returns.peek(); next != null; next = returns.peek()) {
      next.accept(core, now);
      returns.remove();
    }
  }

  /**
   * Reports a callback's result to the core. Throws only if the result cannot be queued. After any other failure, the next tick delivers it.
   */
  void returned(BiConsumer<AgentCore, AgentInstant> call) {
    returns.add(call);
    try {
      drive(AgentCore::tick);
    } catch (RuntimeException | Error e) {
      runtime.log().error("unexpected error in the agent's protocol core", e);
    }
  }

  /**
   * Runs the deferred actions outside the lock. An action such as an interrupt may run third-party code, which then blocks only this thread.
   */
  private void doAfterwards() {
    for (Runnable next = afterwards.poll(); next != null; next = afterwards.poll()) {
      try {
        next.run();
      } catch (Throwable e) {
        runtime.log().error("failed to interrupt a callback", e);
      }
    }
  }

  private void wake() {
    drive(AgentCore::tick);
    if (seats.all().stream().anyMatch(seat -> stranded(seat) != null)) {
      runtime.watchdog().lend(this::runStranded);
    }
  }

  /**
   * Performs whatever is due, and runs on the calling thread any callback that no other thread has picked up.
   */
  void tick() {
    drive(AgentCore::tick);
    runStranded();
  }

  private void runStranded() {
    for (GroupRuntime seat : seats.all()) {
      CallbackRun call = stranded(seat);
      if (call != null) {
        call.run();
      }
    }
  }

  private synchronized @Nullable CallbackRun stranded(GroupRuntime seat) {
    return seat.calls().stranded(runtime.clock().nanos());
  }

  /**
   * Subscribes to leader hints from all known coordinators. That includes the current stream's coordinator, even if it is not listed.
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
      housekeeping.execute(() -> runtime.leaderWatches().listen(hints, present));
    }
  }

  // ------------------------------------------------------------------ queries

  GroupRuntimes seats() {
    return seats;
  }

  public AgentClock clock() {
    return runtime.clock();
  }

  public boolean isClosing() {
    return closing != null;
  }

  public synchronized Optional<String> problem() {
    return outputs.troubles().text();
  }

  AsyncLog log() {
    return runtime.log();
  }

  AgentMeters meters() {
    return meters;
  }

  EffectDispatcher outputs() {
    return outputs;
  }

  synchronized boolean isConnected() {
    return core.isConnected();
  }

  /** See {@link AgentCore#outageNanos}. */
  public synchronized long outageNanos(String group) {
    return core.outageNanos(runtime.clock().reading(), group);
  }

  /**
   * Returns whether no callback is running or pending for any current lease.
   */
  synchronized boolean isQuiet() {
    return core.isQuiet();
  }

  /**
   * Returns the close timeout. Valid only after {@link #close}.
   */
  synchronized long closeTimeoutNanos() {
    return core.closeTimeoutNanos();
  }

  /**
   * Describes the leases and locks that are still in use. Returns an empty string if there are none.
   */
  synchronized String unfinished() {
    return core.unfinished();
  }

  MemberHealth healthOf(String group) {
    MemberHealth of = health.get(group);
    if (of == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
    }
    return of;
  }

  // ------------------------------------------------------------------ shutdown

  /**
   * Stops the checks and begins the shutdown. Never throws.
   * @param close the core method that begins the shutdown. It is repeated with every input, in case it fails
   */
  void close(BiConsumer<AgentCore, AgentInstant> close) {
    closing = close;
    try {
      health.values().forEach(MemberHealth::close);
      drive(close);
    } catch (RuntimeException | Error e) {
      runtime.log().error("unexpected error in the agent's protocol core; the watchdog will continue the shutdown", e);
    }
    seats.all().forEach(seat -> seat.active().close());
  }

  /**
   * Frees the engine's resources. Leader hints are unsubscribed after any subscription that is still queued.
   */
  void stop() {
    alarm.setTo(Long.MAX_VALUE);
    synchronized (this) {
      stopped = true;
    }
    housekeeping.execute(() -> runtime.leaderWatches().forget(hints));
    outputs.stop();
    ports.close();
    meters.close();
  }

  // ------------------------------------------------------------------ inputs from other threads

  private PromiseResponse asked(PromiseRequest ask) {
    return ask((c, now) -> c.asked(now, ask));
  }

  private void hint(LeaderHint hint) {
    drive((c, now) -> c.leaderHint(now, hint));
  }

  private final class FromThreads implements EffectDispatcher.Inputs {
    @Override
    public void received(long streamNumber, InboundMessage message) {
      drive((c, now) -> c.received(now, streamNumber, message));
    }

    @Override
    public void ended(long streamNumber, StreamCloseReason end) {
      drive((c, now) -> c.streamClosed(now, streamNumber, end));
    }

    @Override
    public void closedWith(Status status) {
      audience.forgetIfDenied(status);
    }

    @Override
    public void returned(LeaseLifecycle tenure, CallbackType which, @Nullable String error) {
      AgentEngine.this.returned(
          (c, now) ->
              c.callbackReturned(now, tenure.group(), tenure.slot(), tenure.epoch(), which, error));
    }

    @Override
    public void stoppedByForce(LeaseLifecycle tenure, String reason) {
      AgentEngine.this.returned(
          (c, now) -> c.stoppedByForce(now, tenure.group(), tenure.slot(), tenure.epoch(), reason));
    }

    @Override
    public void answered(String group, long number, long promisedMillis) {
      drive((c, now) -> c.answered(now, group, number, promisedMillis));
    }

    /**
     * Called under the lock. Recording is deferred, because the histogram may belong to the service.
     */
    @Override
    public void renewed(long tookNanos) {
      afterwards.add(() -> outputs.tally().renewals.record(tookNanos));
    }

    /**
     * Called under the lock. The core has already updated its own readiness.
     */
    @Override
    public void left(String group) {
      GroupRuntime seat = seats.get(group);
      if (healthOf(group).resyncs()) {
        healthOf(group).left();
        seat.fitness(seat.fitness().resyncing(true));
      }
    }

    /**
     * Called under the lock, so that no result of the old checks makes the member READY before the new checks have passed.
     */
    @Override
    public void checksChanged(String group, List<GroupCheck> checks) {
      GroupRuntime seat = seats.get(group);
      healthOf(group).ofSpec(checks);
      seat.fitness(healthOf(group).checked(seat.fitness()));
    }

    /**
     * Called under the lock. The predecessors stay in the state directory until the last group has been joined.
     */
    @Override
    public void joined(String group) {
      if (audience.awaitsFirstAnswer()) {
        housekeeping.execute(audience::ask);
      }
      if (seats.get(group).fitness().resyncing()) {
        healthOf(group).resync();
      }
      if (unjoined.remove(group) && unjoined.isEmpty() && directory != null) {
        housekeeping.execute(directory::forgetPredecessors);
      }
    }
  }

  void fitness(String group, UnaryOperator<ReadinessEvaluator> change) {
    GroupRuntime seat = seats.get(group);
    drive(
        (c, now) -> {
          seat.fitness(change.apply(seat.fitness()));
          ReadinessEvaluator.Told told = seat.fitness().told();
          c.setReadiness(now, group, told.readiness(), told.why());
        });
  }

  void position(String group, long position) {
    if (position < 0) {
      throw new IllegalArgumentException("position: must not be negative, but is " + position);
    }
    drive((c, now) -> c.setProgress(now, group, seats.get(group).position(position)));
  }

  void resyncing(String group, double done) {
    if (!(done >= 0 && done <= 1)) {
      throw new IllegalArgumentException("the resync progress must be between 0 and 1, but is " + done);
    }
    int permille = (int) Math.round(done * WHOLE_PERMILLE);
    drive((c, now) -> c.setProgress(now, group, seats.get(group).resync(permille)));
  }

  /**
   * Applies the results of health checks and resyncs to the member's readiness.
   */
  private final class HealthListener implements MemberHealth.Listener {
    private final String group;

    HealthListener(String group) {
      this.group = group;
    }

    @Override
    public void changed(UnaryOperator<ReadinessEvaluator> change) {
      fitness(group, change);
    }

    /**
     * Compares the generation under the lock, because a membership can end, and outdate the resync, until the lock is held.
     */
    @Override
    public void resynced(long generation) {
      fitness(
          group,
          fitness ->
              generation == healthOf(group).resyncGeneration()
                  ? fitness.resyncing(false)
                  : fitness);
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
