package io.baton.run.unit;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.CommandRoleListener;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.OwnFailures;
import io.baton.run.RunSettings;
import io.baton.run.Workload;
import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import io.baton.run.stuck.WatchedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Applies the member's role changes to systemd units. The deadline is enforced by systemd, and by
 * the guard, which also kills the units at once if the supervisor dies.
 */
public final class UnitWorkload implements Workload {
  private final RunSettings settings;
  private final AgentStatus status;
  private final ManagedUnits units;
  private final WatchedUnits watched;
  private final UnitKeeper keeper;
  private final GuardDeadline guardDeadline;
  private volatile @Nullable Lease lease;

  /**
   * Examines the units, and changes nothing before {@link #start}.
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
    keeper = new UnitKeeper(settings, units, watched, status, metrics);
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
  public void start() {
    keeper.keepPassive();
  }

  @Override
  public Optional<WatchedProgram> program() {
    return Optional.of(watched);
  }

  @Override
  public String findProblem() {
    return keeper.groupObstacle().orElse("");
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
  public void onActive(Lease granted) throws IOException, InterruptedException {
    lease = granted;
    keeper.pause();
    try {
      keeper.requireFit();
      if (!guardDeadline.begin(granted, new Program(units.killCommand(), Map.of()))) {
        throw new IOException("the lease has expired");
      }
      status.log("active under epoch " + granted.epoch() + ": starting " + units.names());
      units.begin(granted, LeaseEnvironment.of(settings, granted).variables());
      keeper.startUnits();
    } catch (IOException e) {
      status.log("cannot start the units: " + e.getMessage());
      throw OwnFailures.reportable(e);
    }
    keeper.keepActive();
  }

  @Override
  public void onPassive(Cause cause) {
    Lease ending = lease;
    if (ending == null) {
      return; // An earlier call has failed, after it had ended the units.
    }
    try {
      if (ending.remainingToStop().isZero()) {
        emergencyStop();
        throw new IOException("the lease was lost");
      }
      keeper.pause();
      if (units.hasExpired()) {
        throw new IOException("systemd no longer had a deadline for them");
      }
      status.log(
          "giving up the lease (%s): stopping the units"
              .formatted(CommandRoleListener.label(cause)));
      watched.setPhase(WatchedProgram.Phase.STOPPING);
      MonotonicDeadline usual = settings.stop().deadline(ending, cause);
      MonotonicDeadline deadline =
          status.hang().isPresent() ? usual.atMost(WatchedProgram.HUNG_STOP_GRACE) : usual;
      Thread.sleep(deadline.atMost(settings.stop().linger()).remaining().toMillis());
      units.stop(deadline::remaining);
      if (units.hasExpired()) {
        throw new IOException("the lease expired during their stop");
      }
    } catch (IOException e) {
      throw forcedStop(String.valueOf(e.getMessage()));
    } catch (InterruptedException handoverWasForced) {
      throw forcedStop("their graceful stop was interrupted");
    } finally {
      endLease();
      status.log("passive: " + CommandRoleListener.label(cause));
      if (cause != Cause.CLOSING) {
        keeper.keepPassive();
      }
    }
  }

  private ForcedStopException forcedStop(String reason) {
    units.killNow();
    status.log("forced stop: " + reason);
    return new ForcedStopException("the units were killed: " + reason);
  }

  /** Returns when no process is left. An expired guard runs no systemctl until it is disarmed. */
  private void endLease() {
    units.killNow();
    guardDeadline.closeAll();
    keeper.pause();
    watched.setPhase(WatchedProgram.Phase.KILLING);
    try {
      units.end();
    } catch (IOException e) {
      status.log("the units have no processes, but their cleanup has failed: " + e.getMessage());
    }
    watched.setPhase(null);
    lease = null;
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
    keeper.close();
    try {
      units.close();
    } catch (IOException e) {
      status.log("cannot release the units' lock: " + e.getMessage());
    }
  }
}
