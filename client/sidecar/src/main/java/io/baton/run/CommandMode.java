package io.baton.run;

import io.baton.agent.Lease;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the active and passive roles to the command. See {@link ColdMode}, {@code WarmMode} and
 * {@code RecipeMode}. The methods are called by one thread at a time.
 */
public interface CommandMode {
  /** Makes the command active, and starts it first if it is not running. */
  void activate(LeaseEnvironment environment) throws IOException, InterruptedException;

  /**
   * Returns when the command is no longer active. If this thread is interrupted, the command is
   * killed.
   *
   * @throws io.baton.agent.ForcedStopException if it had to be killed
   */
  void deactivate(Lease lease, LeaseEnvironment environment, MonotonicDeadline deadline);

  /** Waits until the command exits, and keeps it in its current role meanwhile. */
  default ProgramExit awaitExit(SupervisedCommand command, LeaseEnvironment environment)
      throws InterruptedException {
    return command.awaitExit();
  }

  /** Describes for the log what {@link #deactivate} does. */
  String deactivationStep();

  /** Called after every lease, even if the command was killed instead of deactivated. */
  default void onLeaseEnded() {}

  /** Returns whether exit status 0 means that the command has completed its work. */
  default boolean canFinish() {
    return true;
  }

  /**
   * Prepares the command for a promotion, and reports the member READY.
   *
   * @return the command's exit, once it has exited; or empty, without waiting, if no command needs
   *     to run on a standby
   */
  Optional<ProgramExit> standBy() throws IOException, InterruptedException;

  /** Returns whether the signal would change the command's role. */
  default boolean switchesRole(Signal signal) {
    return false;
  }

  /**
   * Returns the program that the guard runs after it has killed the active command, or null if
   * there is none.
   */
  default @Nullable Program cleanup(LeaseEnvironment environment) {
    return null;
  }
}
