package io.baton.agent.health;

/**
 * The health status of one check, or the combined status of several. Immutable.
 *
 * @param state whether the check is healthy
 * @param why the {@linkplain #reason() reason}; may be empty
 */
public record Verdict(State state, String why) {
  /** A healthy status without a reason. */
  public static final Verdict HEALTHY = new Verdict(State.WELL, "");

  /** The health states, ordered from best to worst. */
  public enum State {
    /** The check is healthy. */
    WELL,
    /** The check has not run often enough to reach a threshold. */
    UNKNOWN,
    /** The check is unhealthy. */
    ILL
  }

  /** Returns whether the check is healthy. An unknown state is neither healthy nor unhealthy. */
  public boolean isHealthy() {
    return state == State.WELL;
  }

  /** Returns whether the check is unhealthy. An unknown state is neither healthy nor unhealthy. */
  public boolean isUnhealthy() {
    return state == State.ILL;
  }

  /** Returns a human-readable reason for the state, which may be empty. */
  public String reason() {
    return why;
  }

  /** Returns the worse of the two verdicts, or this one if their states are equal. */
  public Verdict and(Verdict other) {
    return other.state.compareTo(state) > 0 ? other : this;
  }
}
