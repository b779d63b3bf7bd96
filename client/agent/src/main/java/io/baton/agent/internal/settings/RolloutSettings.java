package io.baton.agent.internal.settings;

import io.baton.agent.InvalidSettingException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An agent's validated rollout ID and trial time.
 *
 * @param id an empty string for none
 */
public record RolloutSettings(String id, Duration trial) {
  public static final RolloutSettings NONE =
      new RolloutSettings("", DurationVariable.ROLLOUT_TRIAL.defaultValue());

  private static final String ID_VARIABLE = "BATON_ROLLOUT";
  private static final int MAX_ID_CHARS = 128;

  /** Takes each value that is null from the environment, where an empty variable is unset. */
  public static RolloutSettings resolve(
      @Nullable String id, @Nullable Duration trial, Map<String, String> environment) {
    String inherited = environment.getOrDefault(ID_VARIABLE, "");
    if (id == null && inherited.isEmpty()) {
      return NONE;
    }
    return new RolloutSettings(
        id == null ? validId(inherited, ID_VARIABLE) : validId(id, "the ID"),
        DurationVariable.ROLLOUT_TRIAL.resolve(trial, environment));
  }

  private static String validId(String id, String source) {
    if (id.isBlank() || id.length() > MAX_ID_CHARS) {
      throw new InvalidSettingException(
          "rollout",
          "%s is %s; use 1 to %d characters that identify the release"
              .formatted(source, id.isBlank() ? "blank" : "too long", MAX_ID_CHARS));
    }
    // Every release would have this same ID, so only the first one would get a trial.
    if (id.contains("${") || id.contains("$(")) {
      throw new InvalidSettingException(
          "rollout",
          "%s '%s' contains an unresolved placeholder; export the variable, or set a value"
              .formatted(source, id));
    }
    return id;
  }
}
