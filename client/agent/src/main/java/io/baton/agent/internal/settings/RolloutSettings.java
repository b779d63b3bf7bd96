package io.baton.agent.internal.settings;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import io.baton.files.Quantities;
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
      new RolloutSettings("", Duration.ofNanos(StartConfirmation.DEFAULT_TRIAL_NANOS));

  private static final String ID_VARIABLE = "BATON_ROLLOUT";
  private static final String TRIAL_VARIABLE = "BATON_ROLLOUT_TRIAL";
  private static final int MAX_ID_CHARS = 128;
  private static final Duration MAX_TRIAL = Duration.ofHours(1);

  /** Takes each value that is null from the environment, where an empty variable is unset. */
  public static RolloutSettings resolve(
      @Nullable String id, @Nullable Duration trial, Map<String, String> environment) {
    String inherited = environment.getOrDefault(ID_VARIABLE, "");
    if (id == null && inherited.isEmpty()) {
      return NONE;
    }
    return new RolloutSettings(
        id == null ? validId(inherited, ID_VARIABLE) : validId(id, "the ID"),
        trial == null
            ? parseTrial(environment.getOrDefault(TRIAL_VARIABLE, ""))
            : validTrial(trial, "the trial time"));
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

  private static Duration parseTrial(String text) {
    Duration trial;
    try {
      trial = text.isEmpty() ? NONE.trial : Quantities.duration(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("rolloutTrial", TRIAL_VARIABLE + ": " + e.getMessage());
    }
    return validTrial(trial, TRIAL_VARIABLE);
  }

  private static Duration validTrial(Duration trial, String source) {
    if (trial.isNegative() || trial.compareTo(MAX_TRIAL) > 0) {
      throw new InvalidSettingException(
          "rolloutTrial", "%s %s is out of range; use 0 to 1h".formatted(source, trial));
    }
    return trial;
  }
}
