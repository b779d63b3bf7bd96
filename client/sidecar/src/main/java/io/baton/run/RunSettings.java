package io.baton.run;

import io.baton.run.api.ApiSettings;
import io.baton.run.core.Policy;
import io.baton.run.guard.Containment;
import io.baton.run.os.Signal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command that the supervisor runs, and the settings for starting and stopping it.
 *
 * @param command the program and its arguments, or empty if the supervisor only has units or
 *     addresses
 * @param forking whether the command is known to daemonize; see {@link #maxDaemonAge}
 * @param mode how the service follows the member's role
 * @param restarts how often a failed command is restarted within {@code restartWindow} before the
 *     member gives up its lease
 * @param restartWindow null to count the failures until the command has proven itself
 * @param epochFile the file to which the lease variables are written, or null for none
 * @param standbyCheck tests whether a standby could take over, or null for none
 */
public record RunSettings(
    String group,
    String member,
    List<String> command,
    boolean forking,
    Containment containment,
    Mode mode,
    Stop stop,
    int restarts,
    @Nullable Duration restartWindow,
    HangRestarts hangRestarts,
    @Nullable Path epochFile,
    @Nullable CheckLine standbyCheck) {
  /** When a program that hangs is restarted in place. */
  public enum HangRestarts {
    NEVER,
    /** After 30 s, or {@code max-silence}. */
    AT_THE_LIMIT,
    /** Also as soon as a check of its own port has failed for lack of a response. */
    EARLY
  }

  public RunSettings {
    command = List.copyOf(command);
  }

  /** Returns whether the service runs only while the member is active. */
  boolean isCold() {
    return mode instanceof Cold || mode instanceof Units;
  }

  /**
   * Returns how old a process that the command leaves behind may be to count as its daemon.
   *
   * <p>A start script exits once its daemon is up, for which systemd allows 90 s by default. A
   * process that has run beside the command for longer is its helper, and must not hide that the
   * command has ended. Nor must anything that a recipe leaves behind, such as the connection of an
   * archiver, because a recipe runs its service in the foreground.
   */
  Duration maxDaemonAge() {
    if (forking) {
      return Duration.ofMillis(Long.MAX_VALUE);
    }
    return mode instanceof Replicated ? Duration.ZERO : Duration.ofSeconds(90);
  }

  /** Returns the settings that the supervisor's decisions need. */
  Policy policy() {
    Policy.Mode kind =
        switch (mode) {
          case Cold _, AddressOnly _ -> Policy.Mode.COLD;
          case Warm _ -> Policy.Mode.WARM;
          case Replicated _ -> Policy.Mode.RECIPE;
          case Units _ -> Policy.Mode.UNIT;
          case Api _ -> Policy.Mode.API;
        };
    // Under --api, the holders have ended before the supervisor learns of a stop.
    Duration linger = mode instanceof Api ? Duration.ZERO : stop.linger();
    boolean restartHung = hangRestarts != HangRestarts.NEVER;
    return new Policy(kind, restarts, restartWindow, restartHung, linger, stop.grace());
  }

  public RunSettings withStopSignal(Signal signal) {
    return with(mode, new Stop(signal, stop.linger(), stop.grace()));
  }

  /** Returns these settings for a command that uses the local API. */
  public RunSettings withApi(ApiSettings settings) {
    return with(new Api(settings), stop);
  }

  private RunSettings with(Mode nextMode, Stop nextStop) {
    return new RunSettings(
        group,
        member,
        command,
        forking,
        containment,
        nextMode,
        nextStop,
        restarts,
        restartWindow,
        hangRestarts,
        epochFile,
        standbyCheck);
  }

  /** A shell command line that must exit with status 0 within the timeout. */
  public record CheckLine(String line, Duration timeout) {}

  /** How the service follows the member's role. Every mode can also hold floating IP addresses. */
  public sealed interface Mode permits Cold, Warm, Replicated, Api, Units, AddressOnly {}

  /** A command that runs only while the member is active. */
  public record Cold() implements Mode {}

  /** A command that runs in both roles, and asks the local API for the active role. */
  public record Api(ApiSettings settings) implements Mode {}

  /** The systemd units that run in place of a command while the member is active. */
  public record Units(List<String> names) implements Mode {
    public Units {
      names = List.copyOf(names);
    }
  }

  /** No service: the supervisor only holds floating IP addresses. */
  public record AddressOnly() implements Mode {}

  /**
   * The settings for a replicated service, which a recipe starts, probes and switches.
   *
   * @param address the address at which the other members reach the service
   * @param startTimeout how long a primary may take to recover from a crash
   * @param useRecipeStopSignal whether the recipe chooses the stop signal, because the user has not
   */
  public record Replicated(
      Path recipe, String address, Duration startTimeout, boolean useRecipeStopSignal)
      implements Mode {}

  /**
   * The actions that switch the role of a command that runs in both roles. Each action is a signal
   * ({@code SIGUSR1}), a URL that gets a POST, or a shell command line.
   *
   * @param startTimeout how long a switch may keep failing after the command has started
   * @param startsPassive whether the command needs no switch to passive after it has started
   */
  public record Warm(
      String onActive, String onPassive, Duration startTimeout, boolean startsPassive)
      implements Mode {
    /** Equals the default promote deadline. */
    public static final Duration DEFAULT_START_TIMEOUT = Duration.ofSeconds(30);

    /** Returns whether the user expects the start to take longer than a promotion usually may. */
    public boolean startsSlowly() {
      return startTimeout.compareTo(DEFAULT_START_TIMEOUT) > 0;
    }
  }

  /**
   * The settings for stopping the command.
   *
   * @param linger how long the command keeps running before the signal, so that load balancers can
   *     route away
   * @param grace how long the command may take to stop, or null for the group's demote deadline
   */
  public record Stop(Signal signal, Duration linger, @Nullable Duration grace) {
    /** Returns the time allowed for stopping a command that runs under no lease. */
    public Duration graceOrDefault() {
      return grace != null ? grace : Duration.ofSeconds(10);
    }
  }
}
