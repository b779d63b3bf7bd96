package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.health.WorkTimes;
import java.util.OptionalLong;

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

  /**
   * Converts a recent {@link System#nanoTime} at which work has run to agent time. The result is
   * {@link WorkTimes#UNKNOWN} if there is no such time.
   */
  static long toAgentTime(OptionalLong systemNanos, AgentInstant now) {
    return systemNanos.isEmpty()
        ? WorkTimes.UNKNOWN
        : now.nanos() - (System.nanoTime() - systemNanos.getAsLong());
  }

  /** Frees the resources of the underlying time sources. The clock remains usable. */
  @Override
  default void close() {}
}
