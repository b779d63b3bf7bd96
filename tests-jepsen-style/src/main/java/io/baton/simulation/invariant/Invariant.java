package io.baton.simulation.invariant;

import org.jspecify.annotations.Nullable;

/**
 * A property that must hold at every instant of a run. Subclasses receive events and record violations.
 */
public abstract class Invariant {
  private @Nullable String wrong;

  /**
   * Records a violation. Only the first one is kept.
   */
  final void violated(String how) {
    if (wrong == null) {
      wrong = how;
    }
  }

  /**
   * Returns the description of the first violation, or null if there is none.
   */
  public final @Nullable String wrong() {
    return wrong;
  }

  /**
   * Returns the name under which a violation is reported.
   */
  public final String title() {
    return getClass().getSimpleName();
  }
}
