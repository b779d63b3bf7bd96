package io.baton.agent;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a setting of {@link AgentBuilder} is missing, or has a value that no coordinator would
 * accept. The message is {@code setting() + ": " + reason()}.
 */
public final class InvalidSettingException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String setting;
  private final String reason;
  private final @Nullable String group;

  /**
   * Creates an exception for a setting of the whole agent.
   *
   * @param setting the name of the builder method
   * @param reason what is wrong, and how to fix it
   */
  public InvalidSettingException(String setting, String reason) {
    this(setting, reason, null);
  }

  /**
   * Creates an exception for a setting of one group.
   *
   * @param setting the name of the builder method
   * @param reason what is wrong, and how to fix it
   * @param group the group's name, or null if the setting applies to the whole agent
   */
  public InvalidSettingException(String setting, String reason, @Nullable String group) {
    super(setting + ": " + reason);
    this.setting = setting;
    this.reason = reason;
    this.group = group;
  }

  /** Returns the name of the builder method, such as {@code member} or {@code endpoints}. */
  public String setting() {
    return setting;
  }

  /** Returns what is wrong with the value, and how to fix it. */
  public String reason() {
    return reason;
  }

  /**
   * Returns the group that the setting belongs to, or empty if the setting applies to the whole
   * agent.
   */
  public Optional<String> group() {
    return Optional.ofNullable(group);
  }
}
