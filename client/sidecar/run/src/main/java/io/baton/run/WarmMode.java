package io.baton.run;

import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.health.MemberWarning;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the command running in both roles, and switches it between them.
 *
 * <p>The member is a standby only while the command's role is known: it has been made passive, or
 * it is not running. A command whose switch has failed or was interrupted is therefore stopped.
 * While a new command refuses to become passive, the member takes only a lease that no other member
 * holds.
 */
final class WarmMode implements CommandMode {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /**
   * The time limit for making the command active again after a restart under a lease. The promote
   * deadline does not apply to such a restart.
   */
  private static final Duration ACTIVATION_TIMEOUT = Duration.ofMinutes(10);

  /** For this long after a switch to passive, an orderly exit counts as an effect of the switch. */
  private static final Duration EXIT_WINDOW = Duration.ofSeconds(10);

  /** How long --on-passive may run if the command has already exited. */
  private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);

  private enum Role {
    /** The command has just started, or a switch is in progress or was interrupted. */
    UNKNOWN,
    /** The command has started, and refuses to become passive. No switch is in progress. */
    STARTING,
    /** The command was made active, or refused to become active. No switch is in progress. */
    ACTIVE,
    /** The command was made passive right after it started. */
    PASSIVE,
    /** The command was made passive after it had been active. */
    DEMOTED
  }

  private final RunSettings settings;
  private final Duration startTimeout;
  private final boolean startsPassive;
  private final SupervisedCommand command;
  private final GuardClient guard;
  private final MemberStatus status;
  private final SignalWait signalWait;
  private final RoleSwitch onActive;
  private final RoleSwitch onPassive;

  /**
   * Whether the member may be promoted before its command has become passive. This ends if such a
   * promotion fails, or a command that outlasts the promote deadline could never finish starting.
   */
  private boolean promotesEarly;

  private Role role = Role.UNKNOWN;
  private MonotonicDeadline exitWindow = MonotonicDeadline.after(Duration.ZERO);

  WarmMode(
      RunSettings settings,
      RunSettings.Warm warm,
      SupervisedCommand command,
      GuardClient guard,
      MemberStatus status) {
    this.settings = settings;
    this.startTimeout = warm.startTimeout();
    this.startsPassive = warm.startsPassive();
    this.promotesEarly = !warm.startsSlowly();
    this.command = command;
    this.guard = guard;
    this.status = status;
    signalWait = new SignalWait(command, settings.stop());
    onActive = RoleSwitch.parse("--on-active", warm.onActive(), guard);
    onPassive = RoleSwitch.parse("--on-passive", warm.onPassive(), guard);
  }

  @Override
  public void activate(LeaseEnvironment environment) throws IOException, InterruptedException {
    boolean starting = !isPassive();
    boolean restart = starting && !(role == Role.STARTING && command.isRunning());
    boolean promotesEarlyOnSuccess = promotesEarly;
    promotesEarly &= !starting;
    role = Role.UNKNOWN;
    if (starting) {
      status.syncing("starting the command");
    }
    if (restart) {
      // An interrupted switch to passive could still take effect in the running instance.
      stopIfRunning();
      command.start(environment);
    }
    MonotonicDeadline deadline = MonotonicDeadline.after(ACTIVATION_TIMEOUT);
    try {
      if (!apply(onActive, environment, deadline, starting ? startTimeout : Duration.ZERO)) {
        throw new IOException(command.awaitExit().describe("the command"));
      }
    } catch (RoleSwitch.RefusedException e) {
      // The command may be partly active, so the demotion that follows must make it passive.
      role = Role.ACTIVE;
      throw e;
    }
    killJobsOfEarlierHooks(onActive, environment);
    promotesEarly = promotesEarlyOnSuccess;
    role = Role.ACTIVE;
    status.ready();
  }

  @Override
  public String deactivationStep() {
    return "applying --on-passive";
  }

  @Override
  public void deactivate(Lease lease, LeaseEnvironment environment, MonotonicDeadline deadline) {
    boolean wasActive = role == Role.ACTIVE;
    role = Role.UNKNOWN;
    try {
      // After an incomplete promotion, a request or signal to become active may still be under way.
      if (!wasActive) {
        command.kill();
      }
      if (apply(onPassive, environment, deadline, Duration.ZERO)) {
        if (onPassive.signal().isPresent()) {
          signalWait.afterDemotion(lease);
          command.requireNotKilled();
        }
        killJobsOfEarlierHooks(onPassive, environment);
        role = Role.DEMOTED;
        exitWindow = MonotonicDeadline.after(EXIT_WINDOW);
      } else if (cleanup(environment) != null) {
        // The command is gone, but the hook may also have external changes to undo.
        boolean unused = onPassive.tryApply(environment, deadline.atMost(CLEANUP_TIMEOUT));
        killJobsOfEarlierHooks(onPassive, environment);
      }
    } catch (IOException e) {
      command.kill();
      throw new ForcedStopException("the command was killed: " + e.getMessage());
    } catch (InterruptedException handoverWasForced) {
      command.kill();
      throw new ForcedStopException(
          "the command was killed because it had not become passive in time");
    }
  }

  @Override
  public Optional<ProgramExit> standBy() throws IOException, InterruptedException {
    while (true) {
      if (!isPassive() && !startPassive()) {
        return standByStopped("--on-passive keeps failing, so the command's role was unknown");
      }
      if (isPassive()) {
        status.ready();
      }
      ProgramExit exit = command.awaitExit();
      if (exitWindow.hasPassed() || !isGracefulExit(exit)) {
        return Optional.of(exit);
      }
      if (role != Role.DEMOTED) {
        // Do not restart the command, because it would exit again.
        return standByStopped("the command exited while it was made passive at its start");
      }
      status.log("the command exited when it was made passive; restarting it");
    }
  }

  /**
   * Kills the background processes of earlier hooks, because they belong to the role that has just
   * ended.
   */
  private void killJobsOfEarlierHooks(RoleSwitch applied, LeaseEnvironment environment)
      throws InterruptedException {
    guard.killHookJobs(applied.withoutCommand(environment) != null);
  }

  private boolean isPassive() {
    return command.isRunning() && (role == Role.PASSIVE || role == Role.DEMOTED);
  }

  /** Returns whether the command exited as it would after {@code pg_ctl stop} or {@code kill}. */
  private static boolean isGracefulExit(ProgramExit exit) {
    return exit.isSuccess() || exit.status().equals(ExitStatus.killedBy(Signal.TERM));
  }

  /**
   * Starts the command, and waits until it is passive or has exited.
   *
   * @return false if it had to be stopped, because it could not be made passive
   */
  private boolean startPassive() throws IOException, InterruptedException {
    role = Role.UNKNOWN;
    status.syncing("waiting for the command to become passive");
    LeaseEnvironment environment = LeaseEnvironment.passive(settings);
    command.start(environment);
    if (startsPassive) {
      role = Role.PASSIVE;
      return true;
    }
    try {
      if (apply(new PassiveAfterStart(), environment, MonotonicDeadline.NONE, startTimeout)) {
        if (onPassive.signal().isPresent()) {
          signalWait.afterStart();
        }
        role = Role.PASSIVE;
      }
    } catch (IOException e) {
      if (command.isRunning()) {
        stopIfRunning();
        return false;
      }
    }
    exitWindow = MonotonicDeadline.after(EXIT_WINDOW);
    return true;
  }

  /** Applies --on-passive to a new command, and prepares for a promotion after each failure. */
  private final class PassiveAfterStart implements RoleSwitch {
    @Override
    public boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
        throws IOException, InterruptedException {
      role = Role.UNKNOWN;
      try {
        return onPassive.tryApply(environment, deadline);
      } catch (IOException e) {
        role = e instanceof RoleSwitch.RefusedException ? Role.STARTING : Role.UNKNOWN;
        if (promotesEarly) {
          status.readyForVacancy("retrying --on-passive");
        }
        throw e;
      }
    }

    @Override
    public String toString() {
      return onPassive.toString();
    }
  }

  private void stopIfRunning() throws InterruptedException {
    if (!command.isRunning()) {
      return;
    }
    role = Role.UNKNOWN;
    command.sendStopSignal();
    if (command.awaitExit(MonotonicDeadline.after(settings.stop().graceOrDefault())).isEmpty()) {
      command.kill();
    }
  }

  private Optional<ProgramExit> standByStopped(String reason) {
    status.log(
        "warning: "
            + reason
            + "; this member stands by with the command stopped, and starts it when it is promoted."
            + " To keep it warm, "
            + MemberWarning.COMMAND_STOPPED.remedy());
    status.readyWithCommandStopped(reason);
    return Optional.empty();
  }

  /**
   * Applies a switch as soon as the command can take it.
   *
   * @param retryFor how long to retry after the first failure, since a command that has just
   *     started may refuse at first; without a deadline, this also limits each attempt
   * @return false if the command exited before the switch could be applied
   */
  private boolean apply(
      RoleSwitch roleSwitch,
      LeaseEnvironment environment,
      MonotonicDeadline deadline,
      Duration retryFor)
      throws IOException, InterruptedException {
    MonotonicDeadline retryUntil = null;
    MonotonicDeadline warnAt = MonotonicDeadline.after(startTimeout);
    while (command.isRunning()) {
      Duration pause = POLL_INTERVAL;
      MonotonicDeadline attempt =
          deadline.equals(MonotonicDeadline.NONE) && !retryFor.isZero()
              ? MonotonicDeadline.after(retryFor)
              : deadline;
      MonotonicDeadline retryUntilIfFirst = MonotonicDeadline.after(retryFor);
      try {
        if (roleSwitch.tryApply(environment, attempt)) {
          return true;
        }
      } catch (IOException e) {
        if (retryUntil == null) {
          retryUntil = retryUntilIfFirst;
          if (!retryUntil.hasPassed()) {
            status.log(e.getMessage() + "; retrying for " + retryFor.toSeconds() + " s");
          }
        }
        if (retryUntil.hasPassed()) {
          throw e;
        }
        pause = RETRY_INTERVAL;
      }
      if (retryUntil == null && warnAt.hasPassed()) {
        warnAt = MonotonicDeadline.NONE;
        status.log("warning: still waiting for the command to accept " + roleSwitch);
      }
      if (deadline.hasPassed()) {
        throw new IOException("timed out waiting for the command to accept " + roleSwitch);
      }
      var unused = command.awaitExit(MonotonicDeadline.after(pause));
    }
    return false;
  }

  @Override
  public boolean switchesRole(Signal signal) {
    return onActive.signal().equals(Optional.of(signal))
        || onPassive.signal().equals(Optional.of(signal));
  }

  @Override
  public @Nullable Program cleanup(LeaseEnvironment environment) {
    return onPassive.withoutCommand(environment);
  }
}
