package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Checks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What decides, beside the service's own word, whether a member can take a lease.
 *
 * @param movements by loop: how long it may stand still
 * @param resync null: the service says itself when it is up to date
 * @param specCommands whether commands of the group's spec are run
 * @param whileActive whether checks count only while the member is active
 * @param commandRunner builds the check for a command of the group's spec
 */
public record HealthSettings(
    List<NamedCheck> checks,
    Map<String, Duration> movements,
    @Nullable Resync resync,
    boolean specCommands,
    boolean whileActive,
    Function<List<String>, Check> commandRunner) {
  /** Runs a command of the group's spec as a child process. */
  public static final Function<List<String>, Check> CHILD_PROCESS =
      argv -> Checks.command(argv.toArray(String[]::new));

  /** No checks, and no resync. */
  public static final HealthSettings NONE =
      new HealthSettings(List.of(), Map.of(), null, false, false, CHILD_PROCESS);

  public HealthSettings {
    checks = List.copyOf(checks);
    movements = Map.copyOf(movements);
  }

  /** One check, and how it is run. */
  public record NamedCheck(String name, Check check, CheckSettings settings) {}
}
