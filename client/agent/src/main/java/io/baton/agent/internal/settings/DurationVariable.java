package io.baton.agent.internal.settings;

import io.baton.agent.InvalidSettingException;
import io.baton.files.Quantities;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The durations of up to an hour that a program sets, or else takes from its environment. */
public enum DurationVariable {
  ROLLOUT_TRIAL("rolloutTrial", "the trial time", Duration.ofSeconds(10)),
  SETTLE_TIME("settleTime", "the settle time", Duration.ofSeconds(5));

  private static final Duration MAX = Duration.ofHours(1);

  private final String setting;
  private final String description;
  private final Duration defaultValue;

  DurationVariable(String setting, String description, Duration defaultValue) {
    this.setting = setting;
    this.description = description;
    this.defaultValue = defaultValue;
  }

  public Duration defaultValue() {
    return defaultValue;
  }

  /**
   * Returns the validated value. If it is null, it comes from the variable, unless that is empty.
   */
  public Duration resolve(@Nullable Duration value, Map<String, String> environment) {
    if (value != null) {
      return valid(value, description);
    }
    String variable = "BATON_" + name();
    String text = environment.getOrDefault(variable, "");
    Duration parsed;
    try {
      parsed = text.isEmpty() ? defaultValue : Quantities.duration(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(setting, variable + ": " + e.getMessage());
    }
    return valid(parsed, variable);
  }

  private Duration valid(Duration value, String source) {
    if (value.isNegative() || value.compareTo(MAX) > 0) {
      throw new InvalidSettingException(
          setting, "%s %s is out of range; use 0 to 1h".formatted(source, value));
    }
    return value;
  }
}
