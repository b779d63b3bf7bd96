package io.baton.run;

import io.baton.run.guard.Containment;
import io.baton.run.os.Signal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the supervisor runs, and how.
 *
 * @param forking whether the command daemonizes, and so runs on after its first process has exited
 * @param warm null if the command runs only while the member is active
 * @param restarts how often a failed command is restarted within {@code restartWindow} before the
 *     member gives up its lease
 * @param epochFile null for none
 */
public record RunSettings(
    String group,
    String member,
    List<String> command,
    boolean forking,
    Containment containment,
    @Nullable Warm warm,
    Stop stop,
    int restarts,
    Duration restartWindow,
    @Nullable Path epochFile) {
  public RunSettings {
    command = List.copyOf(command);
  }

  /**
   * How a command that runs in both roles is switched. Each switch is a signal ({@code SIGUSR1}), a
   * URL that gets a POST, or a shell command line.
   *
   * @param startTimeout how long a switch may keep failing after the command has started
   */
  public record Warm(String onActive, String onPassive, Duration startTimeout) {}

  /**
   * How the command is stopped.
   *
   * @param linger how long it keeps running first, so that load balancers can route away
   * @param grace how long it may take to stop; null for the group's demote deadline
   */
  public record Stop(Signal signal, Duration linger, @Nullable Duration grace) {
    /** Returns the time to stop a command that runs under no lease. */
    Duration graceOrDefault() {
      return grace != null ? grace : Duration.ofSeconds(10);
    }
  }
}
