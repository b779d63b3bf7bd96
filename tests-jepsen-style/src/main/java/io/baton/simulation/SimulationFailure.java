package io.baton.simulation;

import io.baton.simulation.platform.SimScheduler;

/**
 * Something that is simulated, or the simulation itself, has thrown what it should not. The message
 * names the seed and the command that plays exactly that again.
 */
public final class SimulationFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  SimulationFailure(Throwable thrown, long atNanos, ReplayCommand replay) {
    super(
        "crash at "
            + atNanos / SimScheduler.MILLI
            + " ms of seed "
            + replay.seed()
            + ": "
            + thrown
            + "\n  play it again: "
            + replay,
        thrown);
  }
}
