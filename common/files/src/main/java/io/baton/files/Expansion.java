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
   * @throws IllegalArgumentException if a variable is not set and has no default, or if the text is
   *     rejected as ambiguous
   */
  String expand(String text, Placeholders placeholders) {
    // Without the region, each unclosed variable would be scanned to the end of the text.
    Matcher variable = VARIABLE.matcher(text).region(0, text.lastIndexOf('}') + 1);
    StringBuilder expanded = new StringBuilder();
    StringBuilder literal = new StringBuilder();
    int copied = 0;
    while (variable.find()) {
      String defaultValue = variable.group(2);
      String value = value(variable.group(1), defaultValue, variable.end() == text.length());
      boolean leftToShell = placeholders == Placeholders.IN_COMMAND && value.equals(defaultValue);
      if (defaultValue != null && defaultValue.contains("${") && !leftToShell) {
        throw new IllegalArgumentException("variables cannot be nested");
      }
      expanded.append(text, copied, variable.start()).append(value);
      literal.append(text, copied, variable.start()).append('\0');
      copied = variable.end();
      if (expanded.length() > YamlLimits.MAX_VALUE_CHARS) {
        throw new IllegalArgumentException(
            "expands to more than " + YamlLimits.MAX_VALUE_CHARS + " characters");
      }
    }
    placeholders.check(literal.append(text, copied, text.length()));
    return expanded.append(text, copied, text.length()).toString();
  }

  /** Removes the carriage return that an environment file from Windows leaves after a value. */
  public static String withoutCarriageReturn(String value) {
    return value.endsWith("\r") ? value.substring(0, value.length() - 1) : value;
  }

  /** Returns whether the text expands to a blank string. Returns false if a variable is missing. */
  boolean isBlank(String text) {
    try {
      return expand(text, Placeholders.IN_COMMAND).isBlank();
    } catch (IllegalArgumentException missing) {
      return false;
    }
  }

  private String value(String name, @Nullable String defaultValue, boolean endsText) {
    String raw = environment.getOrDefault(name, "");
    String set = withoutCarriageReturn(raw);
    if (!endsText && !set.equals(raw)) {
      // Removing it could redirect a path under which an earlier version has stored data.
      throw new IllegalArgumentException(
          "${" + name + "} ends with a carriage return: save its file with Unix line endings");
    }
    if (!set.isEmpty()) {
      return set;
    }
    if (defaultValue == null) {
      throw new IllegalArgumentException(
          "${" + name + "} is not set in the environment and has no default (${" + name + ":-…})");
    }
    return defaultValue;
  }
}
