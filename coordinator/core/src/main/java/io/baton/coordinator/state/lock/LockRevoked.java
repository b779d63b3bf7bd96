package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.HistoryEventBuilder;
import io.baton.coordinator.state.model.HistoryEvent;

/** An operator's release of a lock. Unlike a {@link LockEvent}, it appears in the history. */
public record LockRevoked(String group, String name) implements Event {
  @Override
  public HistoryEventBuilder toHistoryEvent(ClusterState before) {
    return HistoryEventBuilder.of(HistoryEvent.Type.LOCK_REVOKED).group(group).detail("lock", name);
  }
}
