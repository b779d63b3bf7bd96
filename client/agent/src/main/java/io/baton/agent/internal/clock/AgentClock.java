package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;

/**
 * Agent time: monotonic time plus the suspensions it missed (rule 12). Any thread may ask; nothing
 * here blocks or fails.
 */
public interface AgentClock extends AutoCloseable {
  /** Nanoseconds since some origin, never negative. Allocates nothing. */
  long nanos();

  /** The same, with the number of suspensions noticed. */
  AgentInstant reading();

  /** Frees what it reads. It goes on. */
  @Override
  default void close() {}
}
