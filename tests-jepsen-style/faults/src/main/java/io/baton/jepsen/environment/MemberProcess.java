package io.baton.jepsen.environment;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.SlowAgentMain;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.uptime.HolderFailure;
import io.baton.jepsen.uptime.ServiceState;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.testing.Release;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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
   * @param release the release of the agent, unless it is the current one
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
      Optional<Release> release,
      int faultPercent,
      long writeMillis,
      ProcessLocation location,
      Path directory,
      Supplier<List<String>> endpoints,
      LongUnaryOperator trueNanos,
      OutageLog outages,
      UnexpectedExits exits,
      FailureListener failures) {}

  /** Is notified of each failure that is injected into a member. */
  public interface FailureListener {
    void onFailure(
        MemberProcess member,
        HolderFailure.Kind kind,
        Map<Integer, Long> epochs,
        BooleanSupplier stillLasts);
  }

  private static final long PAUSE_MILLIS = 2_000;

  private final Config config;
  private final List<ProcessLifetime> past = new ArrayList<>();
  private volatile AgentProcess process;
  private volatile boolean unhealthy;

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
    if (release().isPresent()) {
      plan =
          plan.withClassPath(
              new Distribution(release().get().home()).classPathFor(SlowAgentMain.class));
    }
    return AgentProcess.start(plan, SlowAgentMain.class);
  }

  public Optional<Release> release() {
    return config.release();
  }

  /** Returns the state of the current process's service. */
  public ServiceState service() {
    return new ServiceState(process.events());
  }

  /** Returns whether the process runs, and its service is healthy and ready. */
  boolean isReady(long nowNanos) {
    return isRunning() && !unhealthy && service().isReady(nowNanos);
  }

  private void recordFailure(HolderFailure.Kind kind, BooleanSupplier stillLasts) {
    config.failures().onFailure(this, kind, service().epochs(), stillLasts);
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
      recordFailure(HolderFailure.Kind.DEAD, () -> true);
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
    recordFailure(HolderFailure.Kind.FROZEN, frozen::isFrozen);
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
    Map<Integer, Long> epochs = service().epochs();
    if (send("fail")) {
      config.failures().onFailure(this, HolderFailure.Kind.FAILED, epochs, () -> true);
    }
  }

  /** Makes the next onPassive take the given time. */
  public void stopSlowly(long millis) {
    boolean fenced =
        groupPlan().spec().getFailover().getOnCoordinatorLoss()
            == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED;
    send("slow-stop " + millis + (fenced ? " fenced" : " exclusive"));
  }

  /**
   * Lets work that ignores interrupts outlast the next call to onPassive by the given time.
   *
   * @param blocks whether onPassive waits for that work, instead of throwing while it runs
   */
  public void stopStubbornly(long millis, boolean blocks) {
    send("stubborn-stop " + millis + (blocks ? " blocks" : " throws"));
  }

  /** Starts a {@code runIfActive} task that takes the given time. Not for sharded groups. */
  public void startTask(long millis) {
    send("slow-task " + millis);
  }

  /** Makes the health check fail until {@link #restoreHealth} is called. */
  public void failHealthCheck() {
    makeUnhealthy("ill", HolderFailure.Kind.ILL);
  }

  /** Stalls the monitored loop until {@link #restoreHealth} is called. */
  public void hang() {
    makeUnhealthy("hang", HolderFailure.Kind.HUNG);
  }

  private void makeUnhealthy(String command, HolderFailure.Kind kind) {
    if (send(command)) {
      unhealthy = true;
      recordFailure(kind, () -> unhealthy);
    }
  }

  /** Undoes {@link #failHealthCheck} and {@link #hang}. */
  public void restoreHealth() {
    if (send("well")) {
      unhealthy = false;
    }
  }

  /** Returns whether the process was able to receive the command. */
  private boolean send(String command) {
    if (isRunning() && !process.isFrozen()) {
      try {
        process.send(command);
        return true;
      } catch (UncheckedIOException justDied) {
        // The process has just exited, so the command no longer matters.
      }
    }
    return false;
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
      unhealthy = false;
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
