package io.baton.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gathers what is wrong, so that people see all of it at once. */
public final class Mistakes {
  private final List<String> found = new ArrayList<>();

  /** One more; {@code origin} is empty where none can be named. */
  public void add(String origin, String message) {
    found.add(origin.isEmpty() ? message : origin + ": " + message);
  }

  /** Parses a value; empty, and a mistake, where it can't be. */
  public <T> Optional<T> parse(String name, Located value, Function<String, T> parser) {
    try {
      return Optional.of(parser.apply(value.value()));
    } catch (IllegalArgumentException e) {
      add(value.origin(), name + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  /** How many there are so far. */
  public int count() {
    return found.size();
  }

  /** Whether all is well so far. */
  public boolean none() {
    return found.isEmpty();
  }

  /** Throws all of them. */
  public void throwIfAny() throws InvalidSettingsException {
    if (!found.isEmpty()) {
      throw new InvalidSettingsException(found);
    }
  }
}
