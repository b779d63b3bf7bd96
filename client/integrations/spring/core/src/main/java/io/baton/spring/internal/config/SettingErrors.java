package io.baton.spring.internal.config;

import io.baton.agent.InvalidSettingException;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/** Translates the agent's errors, which name builder methods, into errors that name properties. */
final class SettingErrors {
  private SettingErrors() {}

  /** Returns the translated error, or the original one if no property caused it. */
  static RuntimeException translate(RuntimeException error, ConfiguredGroups groups) {
    if (error instanceof InvalidSettingException invalid) {
      String prefix =
          groups.others().stream()
              .filter(each -> invalid.group().equals(Optional.of(each.group())))
              .map(ConfiguredGroups.Membership::prefix)
              .findFirst()
              .orElse("baton");
      return configurationError(prefix, invalid.setting(), invalid.reason(), error);
    }
    // Directories and ports fail with other exception types, and attach the setting.
    for (Throwable attached : error.getSuppressed()) {
      if (attached instanceof InvalidSettingException invalid) {
        return configurationError("baton", invalid.setting(), invalid.reason(), error);
      }
    }
    return error;
  }

  private static ConfigurationException configurationError(
      String prefix, String setting, String problem, RuntimeException cause) {
    String key = setting.equals("check") ? "followHealth" : setting;
    String property = prefix + "." + DataObjectPropertyName.toDashedForm(key);
    String alternative =
        switch (setting) {
          case "member" -> ", or remove it: by default the id is generated from the host name";
          case "stateDirectory" -> ", or remove the property: the directory is optional";
          default -> "";
        };
    return new ConfigurationException(
        property, problem, "Correct " + property + alternative + ".", cause);
  }
}
