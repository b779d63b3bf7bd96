package io.baton.run.guard;

import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message from the supervisor to the guard. Each one gets one final {@link GuardResponse}. */
sealed interface GuardRequest {
  /**
   * The first request.
   *
   * @param marker a file to write to once the supervisor and all processes are gone; empty for none
   * @param epochFile a file to delete when the deadline passes or the supervisor dies; empty for
   *     none
   */
  record Configure(
      InheritedEnvironment inheritance, Containment containment, String marker, String epochFile)
      implements GuardRequest {}

  /**
   * Sets the time at which everything is killed. After that time the guard starts nothing, and
   * ignores further deadlines, until it gets a {@link Disarm}.
   *
   * @param onExpiry the program to run after the processes have been killed, even if the supervisor
   *     dies before the deadline
   */
  record Arm(long deadlineNanos, @Nullable Program onExpiry) implements GuardRequest {}

  /** Removes the deadline. */
  record Disarm() implements GuardRequest {}

  /** Starts the command. The response is its exit, sent once none of its processes is left. */
  record StartCommand(Program program, Duration maxDaemonAge) implements GuardRequest {}

  /**
   * Like {@link StartCommand}, but the command writes directly to the guard's output, and runs
   * until its background work has ended too.
   */
  record StartDirect(Program program) implements GuardRequest {}

  /**
   * Runs a hook. The response is its exit.
   *
   * @param check whether it is a health check, whose output is not passed on and whose background
   *     processes are killed when it exits
   */
  record RunHook(Program program, boolean check) implements GuardRequest {}

  /**
   * Runs a recipe's action as a hook whose background processes are killed when it exits. The
   * response has its standard output.
   *
   * @param logPrefix precedes each line of its standard error in the log
   * @param mutedLines lines of its standard error that are not logged
   */
  record RunAction(Program program, String logPrefix, List<String> mutedLines)
      implements GuardRequest {}

  /** Kills a running hook, which is named by the id of its request. */
  record KillHook(long hookId) implements GuardRequest {}

  /** Kills the background processes of role hooks that have exited. */
  record KillHookJobs(boolean spareLatest) implements GuardRequest {}

  /**
   * Signals the command's main process. The response reports whether the signal was sent.
   *
   * @param onlyIfHandled whether to send the signal only if the process is ready to handle it
   */
  record SendSignal(Signal signal, boolean onlyIfHandled) implements GuardRequest {}

  /**
   * Sends the stop signal to the command's main process, and later to any processes that it leaves
   * behind.
   */
  record StopCommand(Signal signal) implements GuardRequest {}

  /** Kills everything but running hooks. The response follows once those processes are gone. */
  record KillCommand() implements GuardRequest {}

  /**
   * Replaces the crash reports that the guard delivers once the supervisor has died and all
   * processes are gone. They contain secrets.
   */
  record LeaveReports(List<String> reports) implements GuardRequest {}

  /** Tests whether the guard responds. The result is false if its deadline has expired. */
  record Ping() implements GuardRequest {}
}
