package io.baton.run.unit;

import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RunSettings;
import io.baton.run.WatchedProgram;
import io.baton.run.Workload;
import io.baton.run.core.Outcome;
import io.baton.run.core.Policy;
import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import io.baton.run.stuck.Instance;
import io.baton.run.unit.UnitWatch.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs systemd units while the member is active. The deadline is enforced by systemd, and by the
 * guard, which also kills the units at once if the supervisor dies.
 */
public final class UnitWorkload implements Workload {
  /** How long systemd may fail to respond, as during its own upgrade. */
  private static final Duration TOLERATED_SILENCE = Duration.ofSeconds(30);

  private final RunSettings settings;
  private final AgentStatus status;
  private final ManagedUnits units;
  private final WatchedUnits watched;
  private final UnitStandby standby;
  private final CommandMetrics metrics;
  private final GuardDeadline guardDeadline;
  private volatile @Nullable Lease lease;

  /** Whether the units have been started under this lease. */
  private boolean started;

  private boolean restartedBySystemd;

  /**
   * Examines the units, and changes nothing before {@link #standBy}.
   *
   * @throws IOException if this machine or this process cannot manage units
   * @throws IllegalArgumentException if the units cannot be made safe
   */
  public UnitWorkload(
      RunSettings settings,
      List<String> names,
      GuardClient guard,
      AgentStatus status,
      CommandMetrics metrics)
      throws IOException, InterruptedException {
    this.settings = settings;
    this.status = status;
    units = new ManagedUnits(settings.group(), names, (command, time) -> run(guard, command, time));
    watched = new WatchedUnits(units);
    standby = new UnitStandby(settings, units, status);
    this.metrics = metrics;
    guardDeadline = new GuardDeadline(guard);
  }

  private static String run(GuardClient guard, List<String> command, Duration timeout)
      throws IOException, InterruptedException {
    Program program = new Program(command, Map.of());
    ActionResult result =
        guard.runAction(program, "systemctl: ", List.of(), timeout, new CompletableFuture<>());
    if (!result.exit().isSuccess()) {
      throw new IOException(result.exit().describe("it"));
    }
    if (result.truncated()) {
      throw new IOException("its output is too long; manage fewer units in one group");
    }
    return result.output();
  }

  @Override
  public Optional<WatchedProgram> program() {
    return Optional.of(watched);
  }

  @Override
  public String findProblem() {
    return standby.groupObstacle().orElse("");
  }

  @Override
  public String checkStandby() throws InterruptedException {
    try {
      return units.findStartProblem().orElse("");
    } catch (IOException e) {
      return "cannot examine the units: " + e.getMessage();
    }
  }

  @Override
  public Outcome standBy() throws IOException, InterruptedException {
    standby.run();
    return Outcome.DONE;
  }

  @Override
  public void assign(Lease granted) {
    lease = granted;
  }

  @Override
  public void arm() throws IOException, InterruptedException {
    Lease granted = Objects.requireNonNull(lease);
    started = false;
    standby.requireFit();
    if (!guardDeadline.begin(granted, new Program(units.killCommand(), Map.of()))) {
      throw new IOException("the lease has expired");
    }
    status.log("active under epoch " + granted.epoch() + ": starting " + units.names());
    units.begin(granted, LeaseEnvironment.of(settings, granted).variables());
  }

  @Override
  public void activate() throws IOException, InterruptedException {
    status.member().setWorking(false);
    if (started && restartedBySystemd) {
      return;
    }
    metrics.onStart();
    watched.onStart();
    if (started) {
      units.restart(limits());
    } else {
      started = true;
      restartedBySystemd = false;
      units.start(limits());
    }
  }

  @Override
  public Outcome watch() throws IOException, InterruptedException {
    standby.warn("");
    status.ready();
    Set<Long> pids = Set.of();
    boolean settled = false;
    MonotonicDeadline checkAt = MonotonicDeadline.after(Duration.ZERO);
    long workedAtNanos = System.nanoTime();
    while (true) {
      long polledAtNanos = System.nanoTime();
      Thread.sleep(UnitStandby.POLL);
      standby.requireFit();
      Set<Long> earlier = pids;
      pids = units.pids();
      if (settled && !pids.equals(earlier)) {
        workedAtNanos = polledAtNanos; // The same processes ran until the previous poll.
      }
      boolean due = checkAt.hasPassed() || !pids.equals(earlier);
      Optional<Finding> finding = due ? check(checkAt) : Optional.empty();
      // This comes after the check, because the kill at the deadline looks like a failure.
      if (units.hasExpired()) {
        return Outcome.Kind.LEASE_EXPIRED.because(
            "systemd killed the units because the lease was not renewed in time");
      } else if (finding.isEmpty()) {
        continue;
      }
      UnitWatch.Condition condition = finding.get().condition();
      restartedBySystemd = condition == UnitWatch.Condition.RESTARTED;
      Outcome.Kind kind =
          switch (condition) {
            case RUNNING, CHANGING -> Outcome.Kind.DONE;
            case RESTARTED, KILLED -> Outcome.Kind.KILLED;
            case FAILED -> Outcome.Kind.CRASHED;
            case STOPPED, STUCK -> Outcome.Kind.FAILED;
          };
      if (kind != Outcome.Kind.DONE) {
        status.member().lastWorked(0, OptionalLong.of(workedAtNanos));
        return kind.because(finding.get().description());
      } else if (condition == UnitWatch.Condition.RUNNING) {
        workedAtNanos = polledAtNanos;
      }
      // A crashed unit is only "activating" while it waits for its own Restart=.
      if (settled != (condition == UnitWatch.Condition.RUNNING)) {
        settled = !settled;
        status.member().setWorking(settled);
      }
      checkAt = MonotonicDeadline.after(settled ? UnitStandby.IDLE_CHECK : Duration.ZERO);
    }
  }

  /** Returns empty if systemd does not respond for a short time. */
  private Optional<Finding> check(MonotonicDeadline due) throws IOException, InterruptedException {
    try {
      return Optional.of(units.check(limits()));
    } catch (IOException e) {
      if (System.nanoTime() - due.nanos() > TOLERATED_SILENCE.toNanos()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** The group's times are unknown while the agent rejoins, and nothing counts as stuck then. */
  private UnitTransitions.Limits limits() {
    return status
        .groupTimes()
        .map(times -> new UnitTransitions.Limits(times.promoteDeadline(), times.demoteDeadline()))
        .orElse(new UnitTransitions.Limits(Systemctl.NO_TIMEOUT, Systemctl.NO_TIMEOUT));
  }

  @Override
  public void terminate(Duration grace) throws IOException, InterruptedException {
    if (holdsLease()) {
      restartedBySystemd = false;
      watched.setPhase(Instance.Phase.STOPPING);
      units.stopForRestart(grace, TOLERATED_SILENCE.plus(standby.grace()));
    }
  }

  @Override
  public void deactivate(MonotonicDeadline deadline, boolean hung, String reason) {
    try {
      if (units.hasExpired()) {
        throw new IOException("systemd no longer had a deadline for them");
      }
      status.log("giving up the lease (" + reason + "): stopping the units");
      watched.setPhase(Instance.Phase.STOPPING);
      units.stop((hung ? deadline.atMost(Policy.HUNG_STOP_GRACE) : deadline)::remaining);
      if (units.hasExpired()) {
        throw new IOException("the lease expired during their stop");
      }
    } catch (IOException e) {
      throw forcedStop(String.valueOf(e.getMessage()));
    } catch (InterruptedException handoverWasForced) {
      throw forcedStop("their time for a graceful stop was up");
    }
  }

  private ForcedStopException forcedStop(String reason) {
    kill();
    return new ForcedStopException("the units were killed: " + reason);
  }

  /** Leaves the wait for the processes to {@link #disarm}, while systemd enforces the deadline. */
  @Override
  public void kill() {
    units.killNow();
  }

  /** Returns when no process is left. An expired guard runs no systemctl until it is disarmed. */
  @Override
  public void disarm(String reason) {
    units.killNow();
    guardDeadline.closeAll();
    watched.setPhase(Instance.Phase.KILLING);
    try {
      units.end();
    } catch (IOException e) {
      status.log("the units have no processes, but their cleanup has failed: " + e.getMessage());
    }
    watched.setPhase(null);
    lease = null;
    status.log("passive: " + reason);
  }

  @Override
  public boolean holdsLease() {
    return lease != null;
  }

  @Override
  public boolean isCommandRunning() {
    return units.hasProcesses();
  }

  @Override
  public void refreshDeadline() {
    units.refreshDeadline();
    guardDeadline.refresh();
  }

  @Override
  public void forward(Signal signal) {
    status.log("warning: ignoring " + signal + "; to reload a unit, run: systemctl reload UNIT");
  }

  @Override
  public void emergencyStop() {
    if (holdsLease()) {
      guardDeadline.expireNow();
      units.killNow();
    }
  }

  @Override
  public Duration shutdownGrace() {
    return Duration.ZERO;
  }

  @Override
  public void close() {
    try {
      units.close();
    } catch (IOException e) {
      status.log("cannot release the units' lock: " + e.getMessage());
    }
  }
}
