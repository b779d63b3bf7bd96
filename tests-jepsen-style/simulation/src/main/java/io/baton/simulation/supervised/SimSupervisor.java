package io.baton.simulation.supervised;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.run.core.Effect;
import io.baton.run.core.Event;
import io.baton.run.core.Outcome;
import io.baton.run.core.Policy;
import io.baton.run.core.SupervisorDriver;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One {@code baton run}: the production {@link SupervisorDriver}, on the clock and in the process
 * of a simulated agent. It turns the agent's callbacks and the program's hangs into events.
 */
public final class SimSupervisor implements SupervisorDriver.Loop, SupervisorDriver.Host {
  private static final String HANG = "hang";

  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final SimProcess process;
  private final Supervision member;
  private final Runnable onGiveUp;
  private final SimColdMode program;
  private final SupervisorDriver driver;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final CompletableFuture<Void> agentClosed = new CompletableFuture<>();
  private boolean reportsHang;

  /**
   * Creates a supervisor with random stop options.
   *
   * @param onGiveUp runs before the supervisor reports that its program has failed
   */
  public SimSupervisor(
      SimulatedCluster cluster, SimAgent agent, Supervision member, Runnable onGiveUp) {
    this.cluster = cluster;
    this.agent = agent;
    this.process = agent.process();
    this.member = member;
    this.onGiveUp = onGiveUp;
    this.program = new SimColdMode(cluster, agent, () -> execute(this::reportHang));
    this.driver = new SupervisorDriver(randomPolicy(cluster.random()), program, member, this, this);
  }

  private static Policy randomPolicy(RandomGenerator random) {
    Duration linger = Duration.ofMillis(random.nextInt(4) == 0 ? 500 : 0);
    Duration grace = random.nextInt(4) == 0 ? Duration.ofSeconds(3) : null;
    return new Policy(Policy.Mode.COLD, TrackRecord.TOLERATED_FAILURES, null, true, linger, grace);
  }

  public void start() {
    member.settleUnless(false);
    driver.start();
  }

  /** Returns the latest run of the program, if there was one. */
  public Optional<SimCommand> command() {
    return Optional.ofNullable(program.command());
  }

  /** Returns whether the member has the condition that its work hangs. */
  public boolean reportsHang() {
    return reportsHang;
  }

  private void reportHang() {
    boolean hangs = command().filter(SimCommand::hangsNoticeably).isPresent();
    if (hangs != reportsHang) {
      reportsHang = hangs;
      cluster.recordCase(CoverageCase.PROGRAM_HUNG, hangs);
      if (hangs) {
        Condition hang = new Condition(Condition.Source.WORK, Condition.Kind.HUNG, "simulated");
        member.set(HANG, hang, OptionalLong.empty());
      } else {
        member.clear(HANG);
      }
      driver.post(new Event.Hang(hangs ? "simulated" : ""));
    }
  }

  // ------------------------------------------------------------------ the agent's calls

  public void onActive(LeaseLifecycle lease, Consumer<Outcome> reply) {
    program.assign(lease);
    driver.post(new Event.Promote(reply));
  }

  public void onPassive(LeaseLifecycle lease, Cause cause, Consumer<Outcome> reply) {
    boolean lost = lease.remainingToStopAt(agent.nanos()) == 0;
    driver.post(new Event.Demote(cause, lost, Duration.ofNanos(lease.demoteNanos()), reply));
  }

  public void onPassiveInterrupted() {
    driver.post(new Event.ForceStop());
  }

  public void onEmergency() {
    program.killNow();
  }

  /** Handles SIGTERM. */
  public void shutDown() {
    driver.post(new Event.ShutDown(""));
  }

  public void onAgentClosed() {
    agentClosed.complete(null);
  }

  // ------------------------------------------------------------------ the loop and the host

  @Override
  public void execute(Runnable task) {
    // A pause can end at the very time at which a later task is due, which must not overtake.
    tasks.add(task);
    cluster.scheduler().after(0, () -> process.run(() -> tasks.remove().run()));
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    long dueMillis = nowMillis() + delayMillis;
    Runnable ifDue =
        () -> {
          if (nowMillis() >= dueMillis) {
            execute(task);
          } else {
            schedule(dueMillis - nowMillis(), task); // The machine's clock is slow.
          }
        };
    cluster.scheduler().after(delayMillis * SimScheduler.MILLI, () -> process.run(ifDue));
  }

  @Override
  public long nowMillis() {
    return agent.nanos() / SimScheduler.MILLI;
  }

  @Override
  public void log(String line) {
    cluster.trace(agent.id(), () -> "run: " + line);
  }

  @Override
  public void count(Effect.Counter counter) {
    if (counter == Effect.Counter.HANDOVERS) {
      cluster.recordCase(CoverageCase.PROGRAM_GIVEN_UP);
      onGiveUp.run();
    }
  }

  /** Systemd restarts a supervisor that has ended by itself. */
  @Override
  public void leave(Runnable then) {
    var _ = agentClosed.thenRun(then);
    if (!agent.isClosing()) {
      agent.close();
      agent.restartWhenClosed();
    }
  }

  @Override
  public void exit(String error) {
    log("exits " + error);
  }
}
