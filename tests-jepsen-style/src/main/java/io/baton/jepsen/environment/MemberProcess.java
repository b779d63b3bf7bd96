package io.baton.jepsen.environment;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ProcessLocation;
import io.baton.jepsen.cluster.ProcessSuspension;
import io.baton.jepsen.cluster.SlowAgentMain;
import io.baton.proto.v1.CoordinatorLoss;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * One member of a group. Manages the member's agent process across restarts, and keeps the events
 * of all its processes. One thread controls the member. Any thread may read its state.
 */
public final class MemberProcess {
  /**
   * The settings that stay the same across restarts.
   *
   * @param seat the member's entry in the group plan
   * @param host the test host; it equals the member id, except for a twin
   * @param writeMillis the interval between writes while the lease is valid, or 0 for no periodic
   *     writes
   * @param endpoints supplies the coordinators' addresses each time that a process starts
   * @param trueNanos converts a time on the host's clock to this process's clock
   */
  public record Home(
      GroupPlan team,
      GroupPlan.Seat seat,
      String host,
      String register,
      String stateDirectory,
      int troublePercent,
      long writeMillis,
      ProcessLocation site,
      Path directory,
      Supplier<List<String>> endpoints,
      LongUnaryOperator trueNanos,
      OutageLog outages,
      UnexpectedExits deaths) {}

  private static final long PAUSE_MILLIS = 2_000;

  private final Home home;
  private final List<ProcessLifetime> past = new ArrayList<>();
  private volatile AgentProcess process;

  /** Starts the first process. */
  MemberProcess(Home home) {
    this.home = home;
    this.process = launch();
  }

  private AgentProcess launch() {
    AgentArguments arguments =
        new AgentArguments(
            home.endpoints().get(),
            group(),
            id(),
            home.host(),
            home.register(),
            PAUSE_MILLIS,
            home.writeMillis(),
            home.stateDirectory(),
            0,
            home.troublePercent(),
            home.team().isShared() ? home.seat().weight() : 0,
            home.seat().machine(),
            home.seat().zone(),
            home.site().bindHost(),
            home.team().hasPositions(),
            true);
    return AgentProcess.start(
        new AgentProcess.Plan(arguments, home.site(), home.directory(), home.trueNanos()),
        SlowAgentMain.class);
  }

  /** Returns the member's id. It is also the host name, except for a twin. */
  public String id() {
    return home.seat().member();
  }

  /** Returns the name of the test host that runs the member. */
  public String host() {
    return home.host();
  }

  /** Returns the name of the member's group. */
  public String group() {
    return home.team().name();
  }

  /** Returns the plan of the member's group. */
  public GroupPlan team() {
    return home.team();
  }

  GroupPlan.Seat seat() {
    return home.seat();
  }

  /** Returns the host that the member reports to the cluster. */
  public String machine() {
    return home.seat().machine();
  }

  /** Returns whether the process is alive, even if it is frozen. */
  public boolean isRunning() {
    return process.isRunning();
  }

  /** Returns the current process. */
  public AgentProcess process() {
    return process;
  }

  /** Returns whether the member is active according to its own events. */
  public boolean isActive() {
    return process.active().isPresent();
  }

  /** Kills the process with SIGKILL if it is running. */
  public void kill9() {
    if (isRunning()) {
      home.outages().killed(host());
      process.kill9();
    }
  }

  /**
   * Freezes the process with SIGSTOP until the returned suspension is released.
   *
   * @throws IllegalStateException if the process is not running
   */
  public ProcessSuspension freeze() {
    AgentProcess frozen = process;
    ProcessSuspension hold = frozen.hold();
    home.outages().frozen(host());
    return new RecordedHold(hold, frozen::isHeld, home.outages(), host());
  }

  /** Resumes the process with SIGCONT if it is frozen, releasing all freezes. */
  public void thaw() {
    process.releaseAll();
    home.outages().thawed(host());
  }

  /** Closes the agent gracefully, without waiting for it. */
  public void close() {
    tell("close");
  }

  /** Gives up the member's leases. */
  public void resign() {
    tell("resign");
  }

  /** Reports that the service has failed. */
  public void fail() {
    tell("fail");
  }

  /** Makes the next onPassive take the given time. */
  public void stopSlowly(long millis) {
    boolean fenced =
        team().spec().getFailover().getOnCoordinatorLoss()
            == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED;
    tell("slow-stop " + millis + (fenced ? " fenced" : " exclusive"));
  }

  /** Starts a {@code runIfActive} task that takes the given time. Not for sharded groups. */
  public void startTask(long millis) {
    tell("slow-task " + millis);
  }

  /** Makes the health check fail until {@link #well} is called. */
  public void fallIll() {
    tell("ill");
  }

  /** Stalls the monitored loop until {@link #well} is called. */
  public void hang() {
    tell("hang");
  }

  /** Undoes {@link #fallIll} and {@link #hang}. */
  public void well() {
    tell("well");
  }

  private void tell(String command) {
    if (isRunning() && !process.isHeld()) {
      try {
        process.send(command);
      } catch (UncheckedIOException justDied) {
        // The process has just exited, so the command no longer matters.
      }
    }
  }

  /** Resumes the process if it is frozen, and starts a new one if it has exited. */
  public void ensureRunning() {
    thaw();
    if (!process.isRunning()) {
      noteEnd();
      synchronized (past) {
        past.add(new ProcessLifetime(home.host(), process.events(), System.nanoTime(), List.of()));
      }
      process = launch();
      home.outages().runs(host());
    }
  }

  private void noteEnd() {
    if (!home.outages().isDown(host())) {
      home.outages().ended(host(), process.endNanos());
      home.deaths().memberEnded(host(), process.status().orElse(-1), process.log());
    }
  }

  /** Returns the lifetimes of all of the member's processes, with the current one last. */
  public List<ProcessLifetime> lives() {
    List<ProcessLifetime> lives;
    synchronized (past) {
      lives = new ArrayList<>(past);
    }
    long end = process.isRunning() ? Long.MAX_VALUE : process.endNanos();
    lives.add(new ProcessLifetime(home.host(), process.events(), end, List.of()));
    return lives;
  }

  /** Kills the process if it is running, when the member is no longer needed. */
  public void end() {
    thaw();
    process.close();
  }
}
