package io.baton.files;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Expands {@code ${VAR}} and {@code ${VAR:-default}} in the values of a settings file. */
public final class Expansion {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)(?::-([^}]*))?}");

  private final Map<String, String> environment;

  /** Creates an expansion that uses the given environment variables. */
  public Expansion(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * Returns the text with all variables expanded.
   *
   * @throws IllegalArgumentException if a variable is not set and has no default
   */
  String expand(String text) {
    Matcher variable = VARIABLE.matcher(text);
    StringBuilder expanded = new StringBuilder();
    while (variable.find()) {
      variable.appendReplacement(
          expanded, Matcher.quoteReplacement(value(variable.group(1), variable.group(2))));
    }
    return variable.appendTail(expanded).toString();
  }

  /** Returns whether the text expands to a blank string. Returns false if a variable is missing. */
  boolean isBlank(String text) {
    try {
      return expand(text).isBlank();
    } catch (IllegalArgumentException missing) {
      return false;
    }
  }

  private String value(String name, @Nullable String defaultValue) {
    String set = environment.get(name);
    if (set != null && !set.isEmpty()) {
      return set;
    }
    if (defaultValue == null) {
      throw new IllegalArgumentException(
          "${" + name + "} is not set in the environment and has no default (${" + name + ":-…})");
    }
    return defaultValue;
  }
}
