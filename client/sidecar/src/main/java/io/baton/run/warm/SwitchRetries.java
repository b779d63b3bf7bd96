package io.baton.run.warm;

import io.baton.run.AgentStatus;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.SupervisedCommand;
import java.io.IOException;
import java.time.Duration;

/** Applies a role switch to a warm command that may still be starting. */
record SwitchRetries(SupervisedCommand command, AgentStatus status, Duration startTimeout) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /**
   * Applies a switch as soon as the command can take it.
   *
   * @param retryFor how long to retry after the first failure, since a command that has just
   *     started may refuse at first; without a deadline, this also limits each attempt
   * @return false if the command exited before the switch could be applied
   */
  boolean apply(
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
      var _ = command.awaitExit(MonotonicDeadline.after(pause));
    }
    return false;
  }
}
