package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Checks;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The settings that determine a member's readiness, in addition to the readiness that the service
 * reports.
 *
 * @param loopMaxAges the longest allowed time between heartbeats, by loop name
 * @param resync the resync task, or null if the service itself reports when it is up to date
 * @param trusted whether a check in the group's spec may run a command or write
 * @param whileActive whether the checks apply only while the member is active
 * @param commandRunner builds the check for a command in the group's spec
 */
public record HealthSettings(
    List<NamedCheck> checks,
    Map<String, Duration> loopMaxAges,
    @Nullable Resync resync,
    Predicate<CheckDefinition> trusted,
    boolean whileActive,
    Function<List<String>, Check> commandRunner) {
  /** Runs a command of the group's spec as a child process. */
  public static final Function<List<String>, Check> CHILD_PROCESS =
      argv -> Checks.command(argv.toArray(String[]::new));

  /** Settings without checks and without a resync. */
  public static final HealthSettings NONE =
      new HealthSettings(List.of(), Map.of(), null, check -> false, false, CHILD_PROCESS);

  public HealthSettings {
    checks = List.copyOf(checks);
    loopMaxAges = Map.copyOf(loopMaxAges);
  }

  /** A health check with its name and settings. */
  public record NamedCheck(String name, Check check, CheckSettings settings) {}
}
