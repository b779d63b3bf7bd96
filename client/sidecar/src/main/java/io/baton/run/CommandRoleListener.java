package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.replication.ReplicatedService;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.os.Signal;
import io.baton.run.recipe.Recipe;
import io.baton.run.recipe.RecipeService;
import io.baton.run.stuck.WatchedProgram;
import io.baton.run.warm.WarmMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the member's role changes to the command. The guard is given the lease's deadline (armed)
 * before the command becomes active. The deadline is removed only after the command has stopped or
 * become passive.
 */
public final class CommandRoleListener implements Workload {
  private final RunSettings settings;
  private final GuardClient guard;
  private final MemberStatus status;
  private final SupervisedCommand command;
  private final CommandMode mode;
  private final CommandKeeper keeper;
  private final @Nullable RecipeService service;
  private final GuardDeadline guardDeadline;
  private volatile @Nullable Lease lease;

  /**
   * The time allowed for stopping a warm command at shutdown. It is updated from the group's
   * setting once that is known.
   */
  private volatile Duration shutdownGrace;

  /**
   * Creates the listener, and checks the recipe if there is one. The command does not run before
   * {@link #start}.
   *
   * @throws IllegalArgumentException if a role switch is malformed
   * @throws IOException if the recipe's check fails
   */
  CommandRoleListener(
      RunSettings settings, GuardClient guard, MemberStatus status, CommandMetrics metrics)
      throws IOException, InterruptedException {
    this.settings = settings;
    this.guard = guard;
    this.status = status;
    if (settings.mode() instanceof RunSettings.Replicated replicated) {
      Map<String, String> variables = LeaseEnvironment.passive(settings).variables();
      Recipe recipe =
          Recipe.check(
              guard, replicated.recipe(), settings.command(), replicated.address(), variables);
      Signal signal =
          replicated.useRecipeStopSignal() ? recipe.stopSignal() : settings.stop().signal();
      command = new SupervisedCommand(settings.withStopSignal(signal), guard, metrics);
      service =
          new RecipeService(settings, recipe, replicated.startTimeout(), command, status, metrics);
      mode = service.mode();
      keeper = service.keeper();
    } else {
      command = new SupervisedCommand(settings, guard, metrics);
      service = null;
      mode =
          settings.mode() instanceof RunSettings.Warm warm
              ? new WarmMode(settings, warm, command, guard, status)
              : new ColdMode(command, status, settings.stop().signal());
      keeper = new CommandKeeper(settings, mode, command, status, metrics);
    }
    guardDeadline = new GuardDeadline(guard);
    shutdownGrace = settings.stop().graceOrDefault();
  }

  @Override
  public void start() {
    keeper.keepPassive();
  }

  @Override
  public Optional<ReplicatedService> replicatedService() {
    return Optional.ofNullable(service);
  }

  @Override
  public Optional<WatchedProgram> program() {
    return service == null ? Optional.of(command) : Optional.empty();
  }

  @Override
  public boolean holdsLease() {
    return lease != null;
  }

  @Override
  public boolean isCommandRunning() {
    return command.isRunning();
  }

  @Override
  public void refreshDeadline() {
    guardDeadline.refresh();
  }

  /** Passes a signal on to the command, unless it would change the command's role. */
  @Override
  public void forward(Signal signal) {
    if (mode.switchesRole(signal)) {
      status.log("warning: not forwarding " + signal + ", because it switches the command's role");
    } else {
      guard.forward(signal);
    }
  }

  @Override
  public void emergencyStop() {
    guardDeadline.expireNow();
  }

  @Override
  public void onActive(Lease granted) throws IOException, InterruptedException {
    lease = granted;
    keeper.pause();
    LeaseEnvironment environment = LeaseEnvironment.of(settings, granted);
    try {
      if (!guardDeadline.begin(granted, mode.cleanup(environment))) {
        throw new IOException("the lease has expired");
      }
      if (settings.epochFile() != null) {
        new EpochFileWriter(settings.epochFile()).write(environment.variables());
      }
      status.log("active under epoch " + granted.epoch());
      mode.activate(environment);
    } catch (IOException e) {
      status.log("cannot make the command active: " + e.getMessage());
      if (command.hasLeaseExpired()) {
        status.leaseExpired(String.valueOf(e.getMessage()));
      }
      throw OwnFailures.reportable(e);
    }
    keeper.keepActive(environment);
    warnIfStopGraceIsCutShort(granted);
  }

  @Override
  public void onPassive(Cause cause) {
    Lease ending = lease;
    if (ending == null) {
      return; // An earlier call has failed, after it had ended the command.
    }
    shutdownGrace = Objects.requireNonNullElse(settings.stop().grace(), ending.demoteDeadline());
    try {
      if (ending.remainingToStop().isZero()) {
        killForLostLease();
      } else {
        keeper.pause();
        MonotonicDeadline deadline = settings.stop().deadline(ending, cause);
        if (command.isRunning() && status.hang().isPresent()) {
          stopHung(ending, cause, deadline);
          return;
        }
        if (command.isRunning()) {
          status.log("giving up the lease (" + label(cause) + "): " + mode.deactivationStep());
        }
        command.linger(deadline);
        mode.deactivate(ending, LeaseEnvironment.of(settings, ending), deadline);
      }
    } catch (ForcedStopException e) {
      status.log("forced stop: " + e.getMessage());
      throw e;
    } catch (RuntimeException | Error e) {
      // The lease is about to move, and the command may still be active.
      command.kill();
      throw e;
    } finally {
      guardDeadline.closeAll();
      mode.onLeaseEnded();
      lease = null;
      deleteEpochFile();
      status.log("passive: " + label(cause));
      if (cause != Cause.CLOSING) {
        keeper.keepPassive();
      }
    }
  }

  /** A command that hangs would keep the successor waiting until the lease has expired. */
  private void stopHung(Lease ending, Cause cause, MonotonicDeadline deadline) {
    status.log("giving up the lease (" + label(cause) + "): stopping the command, which hangs");
    try {
      command.stop(deadline.atMost(WatchedProgram.HUNG_STOP_GRACE));
    } finally {
      mode.deactivate(ending, LeaseEnvironment.of(settings, ending), deadline);
    }
  }

  public static String label(Cause cause) {
    return cause == Cause.DEADLINE
        ? "deadline passed without a renewal of the lease"
        : cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private void warnIfStopGraceIsCutShort(Lease granted) {
    Duration grace = settings.stop().grace();
    if (grace != null && grace.compareTo(granted.demoteDeadline()) > 0) {
      status.log(
          "warning: --stop-grace exceeds the group's demote-deadline of "
              + granted.demoteDeadline().toSeconds()
              + " s, which limits a planned handover; raise it with: baton group set "
              + settings.group()
              + " --demote-deadline DURATION");
    }
  }

  private void killForLostLease() {
    guardDeadline.expireNow();
    keeper.pause();
    if (command.isRunning()) {
      command.kill();
    }
    throw new ForcedStopException("the command was killed because the lease was lost");
  }

  private void deleteEpochFile() {
    Path file = settings.epochFile();
    try {
      if (file != null) {
        new EpochFileWriter(file).delete();
      }
    } catch (IOException e) {
      status.log("cannot delete the epoch file " + file + ": " + e.getMessage());
    }
  }

  /** A {@code --stop-grace} asks for a stop within a fixed time. */
  @Override
  public void prepareShutdown(Duration limitWithoutProgress) {
    if (service != null && holdsLease() && settings.stop().grace() == null) {
      service.prepareShutdown(limitWithoutProgress);
    }
  }

  @Override
  public Duration shutdownGrace() {
    return shutdownGrace;
  }

  @Override
  public void close() {
    keeper.close();
    try {
      command.stop(MonotonicDeadline.after(shutdownGrace));
    } catch (ForcedStopException e) {
      status.log("forced stop: " + e.getMessage());
    }
    if (service != null) {
      service.close();
    }
  }
}
