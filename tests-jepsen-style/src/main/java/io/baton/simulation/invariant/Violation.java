package io.baton.simulation.invariant;

import io.baton.simulation.ReplayCommand;
import io.baton.simulation.platform.SimScheduler;

/**
 * Reports that an invariant was violated. The message includes the invariant, the seed and the command that reproduces the run. {@code scripts/mutants} parses its beginning, "NAME broken at".
 */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String invariant;

  public Violation(InvariantFailure broken, ReplayCommand replay) {
    super(
        broken.invariant() + " broken at " + broken.atNanos() / SimScheduler.MILLI + " ms of seed " + replay.seed() + ": " + broken.getMessage() + "\n  to reproduce: " + replay,
        broken);
    this.invariant = broken.invariant();
  }

  /**
   * Returns the name of the violated invariant.
   */
  public String invariant() {
    return invariant;
  }
}
