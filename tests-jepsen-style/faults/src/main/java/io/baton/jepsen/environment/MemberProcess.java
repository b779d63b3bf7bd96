package io.baton.jepsen.environment;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.SlowAgentMain;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.testing.Release;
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
   * @param memberPlan the member's entry in the group plan
   * @param host the test host; it equals the member id, except for a twin
   * @param oldAgent whether the agent is that of release 0.4.0, which knows no relays or extensions
   * @param writeMillis the interval between writes while the lease is valid, or 0 for no periodic
   *     writes
   * @param endpoints supplies the coordinators' addresses each time that a process starts
   * @param trueNanos converts a time on the host's clock to this process's clock
   */
  public record Config(
      GroupPlan groupPlan,
      GroupPlan.MemberPlan memberPlan,
      String host,
      String register,
      String stateDirectory,
      boolean oldAgent,
      int faultPercent,
      long writeMillis,
      ProcessLocation location,
      Path directory,
      Supplier<List<String>> endpoints,
      LongUnaryOperator trueNanos,
      OutageLog outages,
      UnexpectedExits exits) {}

  private static final long PAUSE_MILLIS = 2_000;

  private final Config config;
  private final List<ProcessLifetime> past = new ArrayList<>();
  private volatile AgentProcess process;

  /** Starts the first process. */
  MemberProcess(Config config) {
    this.config = config;
    this.process = launch();
  }

  private AgentProcess launch() {
    AgentArguments arguments =
        new AgentArguments(
            config.endpoints().get(),
            group(),
            id(),
            config.host(),
            config.register(),
            PAUSE_MILLIS,
            config.writeMillis(),
            config.stateDirectory(),
            0,
            config.faultPercent(),
            config.groupPlan().isSharded() ? config.memberPlan().weight() : 0,
            config.memberPlan().machine(),
            config.memberPlan().zone(),
            config.location().bindHost(),
            config.groupPlan().hasPositions(),
            true);
    AgentProcess.Plan plan =
        new AgentProcess.Plan(arguments, config.location(), config.directory(), config.trueNanos());
    if (hasOldAgent()) {
      plan =
          plan.withClassPath(
              new Distribution(Release.V0_4_0.home()).classPathFor(SlowAgentMain.class));
    }
    return AgentProcess.start(plan, SlowAgentMain.class);
  }

  boolean hasOldAgent() {
    return config.oldAgent();
  }

  /** Returns the member's id. It is also the host name, except for a twin. */
  public String id() {
    return config.memberPlan().member();
  }

  /** Returns the name of the test host that runs the member. */
  public String host() {
    return config.host();
  }

  /** Returns the name of the member's group. */
  public String group() {
    return config.groupPlan().name();
  }

  /** Returns the plan of the member's group. */
  public GroupPlan groupPlan() {
    return config.groupPlan();
  }

  GroupPlan.MemberPlan memberPlan() {
    return config.memberPlan();
  }

  /** Returns the host that the member reports to the cluster. */
  public String machine() {
    return config.memberPlan().machine();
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
      config.outages().recordKill(host());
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
    ProcessSuspension suspension = frozen.freeze();
    config.outages().frozen(host());
    return new RecordedHold(suspension, frozen::isFrozen, config.outages(), host());
  }

  /** Resumes the process with SIGCONT if it is frozen, releasing all freezes. */
  public void thaw() {
    process.releaseAll();
    config.outages().recordThaw(host());
  }

  /** Closes the agent gracefully, without waiting for it. */
  public void close() {
    send("close");
  }

  /** Gives up the member's leases. */
  public void resign() {
    send("resign");
  }

  /** Reports that the service has failed. */
  public void fail() {
    send("fail");
  }

  /** Makes the next onPassive take the given time. */
  public void stopSlowly(long millis) {
    boolean fenced =
        groupPlan().spec().getFailover().getOnCoordinatorLoss()
            == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED;
    send("slow-stop " + millis + (fenced ? " fenced" : " exclusive"));
  }

  /** Starts a {@code runIfActive} task that takes the given time. Not for sharded groups. */
  public void startTask(long millis) {
    send("slow-task " + millis);
  }

  /** Makes the health check fail until {@link #restoreHealth} is called. */
  public void failHealthCheck() {
    send("ill");
  }

  /** Stalls the monitored loop until {@link #restoreHealth} is called. */
  public void hang() {
    send("hang");
  }

  /** Undoes {@link #failHealthCheck} and {@link #hang}. */
  public void restoreHealth() {
    send("well");
  }

  private void send(String command) {
    if (isRunning() && !process.isFrozen()) {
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
      recordExit();
      synchronized (past) {
        past.add(
            new ProcessLifetime(config.host(), process.events(), System.nanoTime(), List.of()));
      }
      process = launch();
      config.outages().recordRunning(host());
    }
  }

  private void recordExit() {
    if (!config.outages().isDown(host())) {
      config.outages().recordExit(host(), process.endNanos());
      config.exits().onMemberExit(host(), process.exitCode().orElse(-1), process.log());
    }
  }

  /** Returns the lifetimes of all of the member's processes, with the current one last. */
  public List<ProcessLifetime> lifetimes() {
    List<ProcessLifetime> lifetimes;
    synchronized (past) {
      lifetimes = new ArrayList<>(past);
    }
    long end = process.isRunning() ? Long.MAX_VALUE : process.endNanos();
    lifetimes.add(new ProcessLifetime(config.host(), process.events(), end, List.of()));
    return lifetimes;
  }

  /** Kills the process if it is running, when the member is no longer needed. */
  public void end() {
    thaw();
    process.close();
  }
}
