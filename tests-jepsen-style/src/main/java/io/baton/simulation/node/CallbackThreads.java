package io.baton.simulation.node;

import io.baton.simulation.platform.SimScheduler;

/** The threads that a process gets for its callbacks: now and then there is none. */
public final class CallbackThreads {
  private static final long PAUSE_NANOS = 10 * SimScheduler.MILLI;

  private long refusals;

  /** Gives none, so many times. */
  public void refuse(long times) {
    refusals += times;
  }

  /** Takes one; fails as the JVM does where there is none. */
  void take() {
    if (refusals > 0) {
      refusals--;
      throw new OutOfMemoryError("simulated: unable to create native thread");
    }
  }

  /**
   * Does something that may take one, as an agent's engine does it: what fails is left to the next
   * tick.
   *
   * @return how long that may wait
   */
  static long attempt(Runnable action) {
    try {
      action.run();
      return Long.MAX_VALUE;
    } catch (OutOfMemoryError e) {
      if (!String.valueOf(e.getMessage()).startsWith("simulated")) {
        throw e;
      }
      return PAUSE_NANOS;
    }
  }
}
