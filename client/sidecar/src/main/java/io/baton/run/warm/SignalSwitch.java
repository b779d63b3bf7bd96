package io.baton.run.warm;

import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.guard.GuardClient;
import io.baton.run.os.Signal;
import java.util.Optional;

/**
 * Switches the command with a signal, once its main process handles that signal.
 *
 * <p>The runtimes of Go and Node.js catch signals before the application does. The switch therefore
 * waits up to 10 s for a Go program to call {@code signal.Notify} for the signal. It holds SIGUSR1
 * back as long from a Node.js program that handles neither SIGUSR2 nor SIGHUP.
 */
final class SignalSwitch implements RoleSwitch {
  private final String option;
  private final Signal signal;
  private final GuardClient guard;

  SignalSwitch(String option, Signal signal, GuardClient guard) {
    this.option = option;
    this.signal = signal;
    this.guard = guard;
  }

  @Override
  public boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
      throws InterruptedException {
    return guard.signalIfHandled(signal);
  }

  @Override
  public Optional<Signal> signal() {
    return Optional.of(signal);
  }

  @Override
  public String toString() {
    return option + " " + signal;
  }
}
