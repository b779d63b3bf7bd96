package io.baton.example;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parsed {@code --name value} pairs of a command line. */
final class CommandLineArguments {
  private final Map<String, String> values;

  private CommandLineArguments(Map<String, String> values) {
    this.values = values;
  }

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException if an option is not in {@code known}, or has no value
   */
  static CommandLineArguments parse(String[] args, Set<String> known) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < args.length; i += 2) {
      if (!known.contains(args[i])) {
        throw new IllegalArgumentException(
            "unknown option " + args[i] + "; valid options are " + String.join(", ", known));
      }
      if (i + 1 == args.length) {
        throw new IllegalArgumentException(args[i] + " needs a value");
      }
      values.put(args[i], args[i + 1]);
    }
    return new CommandLineArguments(values);
  }

  String required(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }

  String orElse(String name, String fallback) {
    return values.getOrDefault(name, fallback);
  }

  @Nullable String orNull(String name) {
    return values.get(name);
  }

  /**
   * Returns the value of an integer option, or {@code fallback} if the option is absent.
   *
   * @throws IllegalArgumentException if the value is not a non-negative integer
   */
  int number(String name, int fallback) {
    String value = values.get(name);
    try {
      int number = value == null ? fallback : Integer.parseInt(value);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException notANumber) {
      // Fall through to the same error as for a negative number.
    }
    throw new IllegalArgumentException(
        name + " must be a non-negative integer, but is '" + value + "'");
  }
}
