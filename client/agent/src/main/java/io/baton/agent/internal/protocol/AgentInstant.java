package io.baton.agent.internal.protocol;

/**
 * One look at the agent's clock, taken once an input and passed down.
 *
 * @param nanos agent time: monotonic time since some origin plus every suspension noticed; never
 *     negative
 * @param suspensions how many suspensions have been noticed so far (rule 12)
 * @param doubts how many of them were of unknown length, and are not in {@code nanos}
 */
public record AgentInstant(long nanos, int suspensions, int doubts) {
  /** One without doubts. */
  public AgentInstant(long nanos, int suspensions) {
    this(nanos, suspensions, 0);
  }
}
