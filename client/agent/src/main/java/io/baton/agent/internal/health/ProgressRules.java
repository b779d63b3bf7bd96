package io.baton.agent.internal.health;

/** Validates the progress that a service reports, for the agent and for the test kit's fake. */
public final class ProgressRules {
  private ProgressRules() {}

  public static void checkPosition(long position) {
    if (position < 0) {
      throw new IllegalArgumentException("position: must not be negative, but is " + position);
    }
  }

  public static void checkFraction(double done) {
    if (!(done >= 0 && done <= 1)) {
      throw new IllegalArgumentException(
          "the resync progress must be between 0 and 1, but is " + done);
    }
  }

  public static IllegalArgumentException unknownLoop(String loop) {
    return new IllegalArgumentException("progress: no loop named " + loop + " is registered");
  }
}
