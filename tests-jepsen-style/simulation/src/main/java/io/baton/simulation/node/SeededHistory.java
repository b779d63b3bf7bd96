package io.baton.simulation.node;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Provides an initial history that is close to the retention limit, so that compaction occurs in
 * every run rather than only after hours.
 */
public final class SeededHistory {
  private static final long EVENTS = StateLimits.EVENTS_KEPT - 60L;
  private static final List<HistoryEvent> HISTORY = createHistory();
  private static final SimCoordinator.Snapshot SNAPSHOT = createSnapshot();

  private SeededHistory() {}

  /** Returns the snapshot that every coordinator starts from. */
  static SimCoordinator.Snapshot snapshot() {
    return SNAPSHOT;
  }

  /** Returns the initial events, starting at revision 1. */
  public static List<HistoryEvent> events() {
    return HISTORY;
  }

  private static List<HistoryEvent> createHistory() {
    List<HistoryEvent> events = new ArrayList<>();
    for (long revision = 1; revision <= EVENTS; revision++) {
      events.add(event(revision));
    }
    return List.copyOf(events);
  }

  private static SimCoordinator.Snapshot createSnapshot() {
    ClusterInfo empty = ClusterState.empty().cluster();
    ClusterInfo info =
        new ClusterInfo(
            empty.id(),
            EVENTS,
            0,
            0,
            empty.maxTtlMillis(),
            empty.defaultTtlMillis(),
            empty.featureLevel(),
            0,
            null,
            empty.levelVersion(),
            0);
    List<Entity> entities = List.of(info);
    return new SimCoordinator.Snapshot(0, 0, entities, new InMemoryStore(entities, HISTORY));
  }

  private static HistoryEvent event(long revision) {
    return new HistoryEvent(
        revision,
        0,
        HistoryEvent.Type.GROUP_CHANGED,
        "group-0",
        "",
        0,
        0,
        0,
        null,
        new Actor("past", ""),
        List.of(),
        0,
        Map.of(),
        null,
        HistoryLane.GENERAL);
  }
}
