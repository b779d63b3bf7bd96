package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;

/**
 * The source of agent time: monotonic time plus the duration of machine suspensions, during which
 * the monotonic clock stops (protocol rule 12). Thread-safe. No method blocks or throws.
 */
public interface AgentClock extends AutoCloseable {
  /**
   * Returns the nanoseconds since an arbitrary origin, which are never negative. Does not allocate.
   */
  long nanos();

  /** Returns the current agent time together with the number of suspensions detected so far. */
  AgentInstant reading();

  /** Frees the resources of the underlying time sources. The clock remains usable. */
  @Override
  default void close() {}
}
