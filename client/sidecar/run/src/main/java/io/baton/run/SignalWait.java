package io.baton.run;

import io.baton.agent.Lease;
import java.time.Duration;

/**
 * Gives a warm command time to act on its {@code --on-passive} signal. A signal is not
 * acknowledged, so the whole time is always spent, unless the command exits.
 */
final class SignalWait {
  private static final Duration STEP = Duration.ofMillis(50);

  /** Ends the wait before the lease's deadline, at which the command would be killed. */
  private static final Duration LEASE_HEADROOM = Duration.ofMillis(250);

  private static final Duration DEFAULT_AFTER_START = Duration.ofSeconds(2);
  private static final Duration LONGEST_AFTER_START = Duration.ofSeconds(10);

  private final SupervisedCommand command;
  private final RunSettings.Stop stop;

  SignalWait(SupervisedCommand command, RunSettings.Stop stop) {
    this.command = command;
    this.stop = stop;
  }

  /** Keeps a promotion's signal from arriving before the command has handled this one. */
  void afterStart() throws InterruptedException {
    Duration wait = stop.grace() != null ? stop.grace() : DEFAULT_AFTER_START;
    var unused = command.awaitExit(Deadline.after(wait).atMost(LONGEST_AFTER_START));
  }

  /**
   * Waits for the stop grace. The default is the rest of the lease, and not the demote deadline,
   * which may be hours. The wait ends early enough for the handover not to be forced.
   */
  void afterDemotion(Lease lease) throws InterruptedException {
    Duration wait = stop.grace() != null ? stop.grace() : lease.remainingToStop();
    Duration beforeForce =
        lease.demoteDeadline().multipliedBy(9).dividedBy(10).minus(stop.linger());
    Deadline end = Deadline.after(wait).atMost(beforeForce);
    while (!end.hasPassed()
        && command.isRunning()
        && lease.remainingToStop().compareTo(LEASE_HEADROOM) > 0) {
      var unused = command.awaitExit(end.atMost(STEP));
    }
  }
}
