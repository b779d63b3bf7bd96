package io.baton.simulation.invariant;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A property that must hold at every instant of a run. Subclasses receive events and record
 * violations.
 */
public abstract class Invariant {
  private @Nullable String violation;

  /** Records a violation. Only the first one is kept. */
  protected final void recordViolation(String description) {
    if (violation == null) {
      violation = description;
    }
  }

  /** Records the result of one of the shared checks. */
  protected final void recordIfPresent(Optional<String> found) {
    found.ifPresent(this::recordViolation);
  }

  /** Returns the description of the first violation, or null if there is none. */
  public final @Nullable String violation() {
    return violation;
  }

  /** Returns the name under which a violation is reported. */
  public final String name() {
    return getClass().getSimpleName();
  }
}
