package io.baton.run.warm;

import io.baton.agent.Lease;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RunSettings;
import io.baton.run.SupervisedCommand;
import java.time.Duration;

/**
 * Gives a warm command time to install its signal handlers, and to act on a signal. A signal is not
 * acknowledged, so a wait always lasts its full duration, unless the command exits.
 */
final class SignalWait {
  private static final Duration STEP = Duration.ofMillis(50);

  /** How long the wait ends before the lease's deadline, at which the command would be killed. */
  private static final Duration LEASE_HEADROOM = Duration.ofMillis(250);

  private static final Duration DEFAULT_AFTER_START = Duration.ofSeconds(2);
  private static final Duration LONGEST_AFTER_START = Duration.ofSeconds(10);

  private final SupervisedCommand command;
  private final RunSettings.Stop stop;
  private MonotonicDeadline handlersDue = MonotonicDeadline.after(Duration.ZERO);

  SignalWait(SupervisedCommand command, RunSettings.Stop stop) {
    this.command = command;
    this.stop = stop;
  }

  /**
   * Waits after the command has been started and signalled to become passive, so that a promotion's
   * signal does not arrive before the command has handled the first signal.
   */
  void afterStart() throws InterruptedException {
    var _ = command.awaitExit(endOfStartWait());
  }

  /** Records that the command has just been started. */
  void onStart() {
    handlersDue = endOfStartWait();
  }

  /**
   * Waits until a new command has had time to replace the handlers of its runtime. The signal that
   * promotes it is sent only once.
   */
  void beforePromotion() throws InterruptedException {
    var _ = command.awaitExit(handlersDue);
  }

  private MonotonicDeadline endOfStartWait() {
    Duration wait = stop.grace() != null ? stop.grace() : DEFAULT_AFTER_START;
    return MonotonicDeadline.after(wait).atMost(LONGEST_AFTER_START);
  }

  /**
   * Waits for the configured stop grace after a demotion. If none is configured, it waits for the
   * lease's remaining time instead of the demote deadline, which may be hours. The wait ends early
   * enough for the handover not to be forced.
   */
  void afterDemotion(Lease lease) throws InterruptedException {
    Duration wait = stop.grace() != null ? stop.grace() : lease.remainingToStop();
    Duration beforeForce =
        lease.demoteDeadline().multipliedBy(9).dividedBy(10).minus(stop.linger());
    MonotonicDeadline end = MonotonicDeadline.after(wait).atMost(beforeForce);
    while (!end.hasPassed()
        && command.isRunning()
        && lease.remainingToStop().compareTo(LEASE_HEADROOM) > 0) {
      var _ = command.awaitExit(end.atMost(STEP));
    }
  }
}
