package io.baton.run.warm;

import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.net.URL;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A way to make a warm command active or passive: a signal, an HTTP request or a shell hook. */
interface RoleSwitch {
  /** Thrown if the switch has definitely failed, so that it cannot take effect later. */
  final class RefusedException extends IOException {
    RefusedException(String message) {
      super(message);
    }
  }

  /**
   * Parses the value of an option.
   *
   * @throws IllegalArgumentException if it names an unknown signal or is a malformed URL
   */
  static RoleSwitch parse(String option, String value, GuardClient guard) {
    boolean bareName = value.matches("[A-Z]+[12]?") && Signal.parse(value).isPresent();
    if (bareName || value.matches("SIG[A-Z0-9]+([+-][0-9]+)?")) {
      Signal signal =
          Signal.parse(value)
              .orElseThrow(
                  () -> new IllegalArgumentException(option + ": unknown signal " + value));
      return new SignalSwitch(option, signal, guard);
    }
    String authorization = System.getenv().getOrDefault(HookUrl.AUTHORIZATION_VARIABLE, "");
    return value.matches("https?://\\S+")
        ? new HttpSwitch(option, HookUrl.parse(option, value, authorization))
        : new ShellSwitch(option, value, guard);
  }

  /**
   * Makes one attempt to switch the command.
   *
   * @return false if the command cannot take the switch yet, and nothing was delivered
   * @throws IOException if the switch failed or timed out
   */
  boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
      throws IOException, InterruptedException;

  /**
   * Returns the signal if this switch sends one. A signal is the only kind of switch that the
   * command does not acknowledge.
   */
  default Optional<Signal> signal() {
    return Optional.empty();
  }

  /** Returns the URL if this switch sends a request. */
  default Optional<URL> url() {
    return Optional.empty();
  }

  /** Returns this switch as a program that can run after the command's death, or null. */
  default @Nullable Program withoutCommand(LeaseEnvironment environment) {
    return null;
  }
}
