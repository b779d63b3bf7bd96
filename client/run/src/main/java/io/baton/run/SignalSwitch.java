package io.baton.run;

import io.baton.agent.Lease;
import io.baton.run.guard.GuardClient;
import io.baton.run.os.Signal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Switches the command with a signal, once its main process handles that signal. */
final class SignalSwitch implements RoleSwitch {
  /** Ends the wait before the lease's deadline, at which the command would be killed. */
  private static final Duration HEADROOM = Duration.ofMillis(250);

  private final String option;
  private final Signal signal;
  private final GuardClient guard;

  SignalSwitch(String option, Signal signal, GuardClient guard) {
    this.option = option;
    this.signal = signal;
    this.guard = guard;
  }

  @Override
  public boolean tryApply(LeaseEnvironment environment, Deadline deadline)
      throws InterruptedException {
    return guard.signalIfHandled(signal);
  }

  /**
   * A signal is not acknowledged, so this waits for the whole stop grace. The default is the rest
   * of the lease, and not the demote deadline, which may be hours.
   */
  @Override
  public void awaitDemotion(Command command, Lease lease, @Nullable Duration grace)
      throws InterruptedException {
    Duration wait = grace != null ? grace : lease.remainingToStop().minus(HEADROOM);
    var unused =
        command.awaitExit(Deadline.after(wait).atMost(lease.demoteDeadline().minus(HEADROOM)));
  }

  @Override
  public String toString() {
    return option + " " + signal;
  }
}
