package io.baton.spring.internal.config;

import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.Groups;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Translates the agent's errors, which name builder methods, into errors that name properties. */
final class SettingErrors {
  private static final Set<String> PER_GROUP =
      Set.of("member", "address", "metadata", "weight", "progress", "follow-health");

  private SettingErrors() {}

  /** Returns the translated error, or the original one if no property caused it. */
  static RuntimeException translate(RuntimeException error, Groups groups) {
    if (error instanceof InvalidSettingException invalid) {
      return invalid(keyOf(invalid.setting()), invalid.reason(), groups, error);
    }
    String message = String.valueOf(error.getMessage());
    String problem = error.getCause() == null ? message : message + " (" + error.getCause() + ")";
    if (message.startsWith("state directory") || message.startsWith("stateDirectory")) {
      return new ConfigurationException(
          "baton.state-directory",
          problem,
          "Set it to a local directory that only this instance uses and may write to, or remove"
              + " the property.",
          error);
    }
    for (String key : List.of("http", "peers", "progress")) {
      if (message.startsWith(key + ": ")) {
        return invalid(key, problem.substring(key.length() + 2), groups, error);
      }
    }
    return error;
  }

  private static String keyOf(String builderMethod) {
    return builderMethod.equals("check")
        ? "follow-health"
        : builderMethod.replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private static ConfigurationException invalid(
      String key, String problem, Groups groups, RuntimeException cause) {
    String fix = "Correct baton." + key;
    if (PER_GROUP.contains(key) && !groups.others().isEmpty()) {
      fix += ", or baton.groups.NAME." + key;
    }
    if (key.equals("member")) {
      fix += ". Or remove it: by default the id is generated from the host name";
    }
    return new ConfigurationException("baton." + key, problem, fix + ".", cause);
  }
}
