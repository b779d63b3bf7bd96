package io.baton.run.recipe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code key=value} lines that an action prints. Each value is taken once, so that unknown keys
 * are left over. Every method throws {@link IllegalArgumentException} for invalid output.
 */
final class ResultLines {
  private static final int MAX_QUOTED_LENGTH = 80;

  private final Map<String, String> values = new LinkedHashMap<>();

  ResultLines(String output) {
    int number = 0;
    for (String line : output.lines().toList()) {
      number++;
      if (line.isBlank()) {
        continue;
      }
      int equals = line.indexOf('=');
      if (equals <= 0 || line.indexOf('\0') >= 0) {
        // The line is not quoted, because the output of check may contain passwords.
        throw new IllegalArgumentException(
            "line " + number + " is not key=value; print messages to standard error");
      }
      String key = line.substring(0, equals);
      if (values.put(key, line.substring(equals + 1)) != null) {
        throw new IllegalArgumentException("the key " + quote(key) + " appears twice");
      }
    }
  }

  Optional<String> take(String key) {
    return Optional.ofNullable(values.remove(key));
  }

  /** Takes a value of yes or no, which defaults to no. */
  boolean takeFlag(String key) {
    String value = take(key).orElse("no");
    if (!value.equals("yes") && !value.equals("no")) {
      throw invalid(key, value, "yes or no");
    }
    return value.equals("yes");
  }

  /** Takes the values whose keys are the prefix and a matching name, and returns them by name. */
  Map<String, String> takeAll(String prefix, String namePattern) {
    Map<String, String> taken = new LinkedHashMap<>();
    for (String key : List.copyOf(values.keySet())) {
      if (key.startsWith(prefix) && key.substring(prefix.length()).matches(namePattern)) {
        taken.put(key.substring(prefix.length()), take(key).orElseThrow());
      }
    }
    return taken;
  }

  void requireAllTaken(String knownKeys) {
    if (!values.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown key "
              + quote(values.keySet().iterator().next())
              + "; the keys are "
              + knownKeys);
    }
  }

  static IllegalArgumentException invalid(String key, String value, String expected) {
    return new IllegalArgumentException(key + " must be " + expected + ", but is " + quote(value));
  }

  private static String quote(String text) {
    String shown =
        text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "..." : text;
    return "'" + shown.replaceAll("\\p{Cc}", "?") + "'";
  }
}
