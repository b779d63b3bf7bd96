package io.baton.agent.internal.protocol;

/**
 * A reading of the agent's clock. It is taken once per input, and passed down.
 *
 * @param nanos agent time: monotonic time since an arbitrary origin, plus the duration of all
 *     measured suspensions; never negative
 * @param suspensions the number of machine suspensions detected so far (protocol rule 12)
 * @param unmeasuredSuspensions how many of those suspensions had an unknown length, and so are not
 *     included in {@code nanos}
 */
public record AgentInstant(long nanos, int suspensions, int unmeasuredSuspensions) {
  /** Creates a reading without suspensions of unknown length. */
  public AgentInstant(long nanos, int suspensions) {
    this(nanos, suspensions, 0);
  }
}
