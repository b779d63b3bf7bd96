package io.baton.agent.health;

/**
 * The health status of one check, or the combined status of several. Immutable.
 *
 * @param state whether the check is healthy
 * @param why a human-readable reason; may be empty
 */
public record Verdict(State state, String why) {
  /** A healthy status without a reason. */
  public static final Verdict WELL = new Verdict(State.WELL, "");

  /**
   * The health states, ordered from best to worst: {@code WELL} is healthy, and {@code ILL} is
   * unhealthy.
   */
  public enum State {
    WELL,
    /** The check has not run often enough to reach a threshold. */
    UNKNOWN,
    ILL
  }

  /** Returns the worse of the two verdicts, or this one if their states are equal. */
  public Verdict and(Verdict other) {
    return other.state.compareTo(state) > 0 ? other : this;
  }
}
