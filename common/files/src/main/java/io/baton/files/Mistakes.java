package io.baton.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Collects errors in settings, so that the user sees all of them at once. */
public final class Mistakes {
  private final List<String> errors = new ArrayList<>();

  /** Adds an error. {@code origin} is empty if the error has no location. */
  public void add(String origin, String message) {
    errors.add(origin.isEmpty() ? message : origin + ": " + message);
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
    return errors.size();
  }

  /** Returns whether no error has been recorded so far. */
  public boolean none() {
    return errors.isEmpty();
  }

  /** Throws an exception that lists all recorded errors, if there are any. */
  public void throwIfAny() throws InvalidSettingsException {
    if (!errors.isEmpty()) {
      throw new InvalidSettingsException(errors);
    }
  }
}
