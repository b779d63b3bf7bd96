package io.baton.run.warm;

import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.CommandWorkload;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RunSettings;
import io.baton.run.SupervisedCommand;
import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.Signal;
import io.baton.run.os.WorkerProcess;
import io.baton.run.warm.WorkerHistory.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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
public final class WarmMode extends CommandWorkload {
  private static final Duration WORKER_CHECK_INTERVAL = Duration.ofSeconds(1);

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

  private final Duration startTimeout;
  private final boolean startsPassive;
  private final SignalWait signalWait;
  private final SwitchRetries retries;
  private final WorkerWatch workers;
  private final RoleSwitch onActive;
  private final RoleSwitch onPassive;

  /**
   * Whether the member may be promoted before its command has become passive. This ends if such a
   * promotion fails, or a command that outlasts the promote deadline could never finish starting.
   */
  private boolean promotesEarly;

  private Role role = Role.UNKNOWN;
  private MonotonicDeadline exitWindow = MonotonicDeadline.after(Duration.ZERO);

  public WarmMode(
      RunSettings settings,
      RunSettings.Warm warm,
      GuardClient guard,
      AgentStatus status,
      CommandMetrics metrics) {
    super(settings, new SupervisedCommand(settings, guard, metrics), guard, status);
    this.startTimeout = warm.startTimeout();
    this.startsPassive = warm.startsPassive();
    this.promotesEarly = !warm.startsSlowly();
    signalWait = new SignalWait(command, settings.stop());
    onActive = RoleSwitch.parse("--on-active", warm.onActive(), guard);
    onPassive = RoleSwitch.parse("--on-passive", warm.onPassive(), guard);
    retries = new SwitchRetries(command, status, startTimeout);
    workers = new WorkerWatch(onActive, onPassive, status);
  }

  @Override
  public void activate() throws IOException, InterruptedException {
    LeaseEnvironment environment = environment();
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
      start();
    }
    if (onActive.signal().isPresent()) {
      signalWait.beforePromotion();
    }
    // The agent ends a start that has used up its allowance.
    MonotonicDeadline deadline = MonotonicDeadline.after(Duration.ofDays(1));
    try {
      if (!retries.apply(
          onActive, environment, deadline, starting ? startTimeout : Duration.ZERO)) {
        throw new IOException(command.awaitExit().describe("the command"));
      }
    } catch (RoleSwitch.RefusedException e) {
      // The command may be partly active, so the demotion that follows must make it passive.
      role = Role.ACTIVE;
      throw e;
    }
    killJobsOfEarlierHooks(onActive, environment);
    workers.onRoleChange();
    promotesEarly = promotesEarlyOnSuccess;
    role = Role.ACTIVE;
    status.ready();
  }

  /** Starts the command without an epoch, which would become stale at its next role change. */
  private void start() throws IOException, InterruptedException {
    command.start(LeaseEnvironment.passive(settings));
    signalWait.onStart();
    workers.onStart();
  }

  @Override
  public Outcome watch() throws InterruptedException {
    return SupervisedCommand.outcomeOf(awaitExit(environment()));
  }

  /** Waits until the command exits, and keeps it in its current role meanwhile. */
  private ProgramExit awaitExit(LeaseEnvironment environment) throws InterruptedException {
    while (workers.isEnabled()
        && command.awaitExit(MonotonicDeadline.after(WORKER_CHECK_INTERVAL)).isEmpty()) {
      if (workers.check(startsPassive && role != Role.ACTIVE) == Verdict.REPLACED) {
        repeatHook(role == Role.ACTIVE ? onActive : onPassive, environment);
      }
    }
    return command.awaitExit();
  }

  /** Gives the current role to a worker that has replaced the only one. */
  private void repeatHook(RoleSwitch hook, LeaseEnvironment environment)
      throws InterruptedException {
    if (hook.url().isEmpty()) {
      return;
    }
    Role current = role;
    // If a role change interrupts the request, the request could still take effect afterwards.
    role = Role.UNKNOWN;
    try {
      if (retries.apply(hook, environment, MonotonicDeadline.after(startTimeout), startTimeout)) {
        status.log("repeated " + hook + " for the new worker process");
      }
      workers.onHookRepeated();
      role = current;
    } catch (IOException e) {
      status.log("killing the command, because its new worker has no role: " + e.getMessage());
      command.kill();
    }
  }

  @Override
  protected String deactivationStep() {
    return "applying --on-passive";
  }

  @Override
  protected void makePassive(MonotonicDeadline deadline) {
    LeaseEnvironment environment = environment();
    boolean wasActive = role == Role.ACTIVE;
    role = Role.UNKNOWN;
    try {
      // After an incomplete promotion, a request or signal to become active may still be under way.
      if (!wasActive) {
        command.kill();
      }
      command.resume();
      if (retries.apply(onPassive, environment, deadline, Duration.ZERO)) {
        boolean missedWorkers = awaitPassive(lease());
        killJobsOfEarlierHooks(onPassive, environment);
        role = Role.DEMOTED;
        exitWindow = MonotonicDeadline.after(EXIT_WINDOW);
        if (missedWorkers) {
          status.log(
              "restarting the command, because --on-passive reached only one of its processes");
          // The wait after a signal can have taken all of --stop-grace.
          Duration grace = settings.stop().grace();
          command.stop(grace == null ? deadline : MonotonicDeadline.after(grace));
        }
        workers.onRoleChange();
      } else if (cleanup() != null) {
        // The command is gone, but the hook may also have external changes to undo.
        var _ = onPassive.tryApply(environment, deadline.atMost(CLEANUP_TIMEOUT));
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

  /** Lets --on-passive take effect, and returns whether a worker may still be active. */
  private boolean awaitPassive(Lease lease) throws InterruptedException {
    if (onPassive.url().isPresent()) {
      return workers.hasSeveral(startsPassive);
    }
    if (onPassive.signal().isEmpty()) {
      return false;
    }
    // The wait can use up most of the time that a stop would need.
    if (workers.hasLongLived()) {
      return true;
    }
    List<WorkerProcess> unsignalled = WorkerProcess.findAll();
    signalWait.afterDemotion(lease);
    command.requireNotKilled();
    return !Collections.disjoint(unsignalled, WorkerProcess.findAll());
  }

  @Override
  public Outcome standBy() throws IOException, InterruptedException {
    while (true) {
      if (!isPassive() && !startPassive()) {
        return standByStopped("--on-passive keeps failing, so the command's role was unknown");
      }
      if (isPassive()) {
        status.ready();
      }
      ProgramExit exit = awaitExit(LeaseEnvironment.passive(settings));
      if (exitWindow.hasPassed() || !isGracefulExit(exit)) {
        status.syncing(exit.describe("the command"));
        return SupervisedCommand.outcomeOf(exit);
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
    start();
    if (startsPassive) {
      role = Role.PASSIVE;
      return true;
    }
    try {
      if (retries.apply(
          new PassiveAfterStart(), environment, MonotonicDeadline.NONE, startTimeout)) {
        if (onPassive.signal().isPresent()) {
          signalWait.afterStart();
        }
        workers.onRoleChange();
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

  private Outcome standByStopped(String reason) {
    status.log(
        "warning: "
            + reason
            + "; this member stands by with the command stopped, and starts it when it is promoted."
            + " To keep it warm, make --on-passive succeed, and leave the command running, if it is"
            + " already passive; or add --starts-passive to baton run");
    status.readyWithCommandStopped(reason);
    return Outcome.DONE;
  }

  /** Passes a signal on to the command, unless it would change the command's role. */
  @Override
  public void forward(Signal signal) {
    if (onActive.signal().equals(Optional.of(signal))
        || onPassive.signal().equals(Optional.of(signal))) {
      status.log("warning: not forwarding " + signal + ", because it switches the command's role");
    } else {
      super.forward(signal);
    }
  }

  @Override
  protected @Nullable Program cleanup() {
    return onPassive.withoutCommand(environment());
  }
}
