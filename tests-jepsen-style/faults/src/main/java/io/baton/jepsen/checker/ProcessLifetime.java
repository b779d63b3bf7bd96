package io.baton.jepsen.checker;

import io.baton.jepsen.cluster.AgentEvent;
import java.util.List;

/**
 * The events that one agent process reported during its lifetime.
 *
 * @param endNanos when the process was killed, or {@link Long#MAX_VALUE} if it is still running
 * @param freezeNanos the start of each freeze that lasted longer than the TTL
 */
public record ProcessLifetime(
    String member, List<AgentEvent> events, long endNanos, List<Long> freezeNanos) {
  public ProcessLifetime {
    events = List.copyOf(events);
    freezeNanos = List.copyOf(freezeNanos);
  }

  /** Returns a copy that contains only the events of one slot. */
  ProcessLifetime forSlot(int slot) {
    return new ProcessLifetime(
        member, events.stream().filter(e -> e.slot() == slot).toList(), endNanos, freezeNanos);
  }
}
