package io.baton.simulation.invariant;

/**
 * Aborts a run when an invariant is violated. It is wrapped in a {@link Violation}, which adds the
 * seed and the replay command.
 */
public final class InvariantFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String invariant;
  private final long atNanos;

  public InvariantFailure(String invariant, long atNanos, String message) {
    super(message);
    this.invariant = invariant;
    this.atNanos = atNanos;
  }

  String invariant() {
    return invariant;
  }

  long atNanos() {
    return atNanos;
  }
}
