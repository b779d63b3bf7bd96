package io.baton.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Collects errors in settings, so that the user sees them at once. Keeps the first 100, shortens
 * long ones, and masks passwords in URLs.
 */
public final class Mistakes {
  private static final int MAX_ERRORS = 100;
  private static final int MAX_CHARS = 1_000;

  private final List<String> errors = new ArrayList<>();
  private int count;

  /** Adds an error. {@code origin} is empty if the error has no location. */
  public void add(String origin, String message) {
    count++;
    if (count <= MAX_ERRORS) {
      errors.add((origin.isEmpty() ? "" : origin + ": ") + shorten(Passwords.mask(message)));
    }
  }

  /** Cuts out the middle, because a message starts with the key and ends with the cause. */
  private static String shorten(String message) {
    return message.length() <= MAX_CHARS
        ? message
        : message.substring(0, MAX_CHARS / 4)
            + "..."
            + message.substring(message.length() - MAX_CHARS / 4);
  }

  /** Parses a value. If the parser rejects it, records an error and returns empty. */
  public <T> Optional<T> parse(String name, Located value, Function<String, T> parser) {
    try {
      return Optional.of(parser.apply(value.value()));
    } catch (IllegalArgumentException e) {
      add(value.origin(), name + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the number of errors so far. */
  public int count() {
    return count;
  }

  /** Returns whether no error has been recorded so far. */
  public boolean none() {
    return errors.isEmpty();
  }

  /** Throws an exception that lists all recorded errors, if there are any. */
  public void throwIfAny() throws InvalidSettingsException {
    if (!errors.isEmpty()) {
      List<String> lines = new ArrayList<>(errors);
      if (count > MAX_ERRORS) {
        lines.add("and " + (count - MAX_ERRORS) + " more errors");
      }
      throw new InvalidSettingsException(lines);
    }
  }
}
