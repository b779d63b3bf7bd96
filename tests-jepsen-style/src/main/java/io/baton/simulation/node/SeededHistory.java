package io.baton.simulation.node;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Provides an initial history that is close to the retention limit, so that compaction occurs in every run rather than only after hours.
 */
public final class SeededHistory {
  private static final long EVENTS = StateLimits.EVENTS_KEPT - 60L;
  private static final List<HistoryEvent> HISTORY = history();
  private static final SimCoordinator.Snapshot SNAPSHOT = make();

  private SeededHistory() {}

  /**
   * Returns the snapshot that every coordinator starts from.
   */
  static SimCoordinator.Snapshot snapshot() {
    return SNAPSHOT;
  }

  /**
   * Returns the initial events, starting at revision 1.
   */
  public static List<HistoryEvent> events() {
    return HISTORY;
  }

  private static List<HistoryEvent> history() {
    List<HistoryEvent> events = new ArrayList<>();
    for (long revision = 1; revision <= EVENTS; revision++) {
      events.add(event(revision));
    }
    return List.copyOf(events);
  }

  private static SimCoordinator.Snapshot make() {
    ClusterInfo begun = ClusterState.empty().cluster();
    ClusterInfo info =
        new ClusterInfo(
            begun.id(),
            EVENTS,
            0,
            0,
            begun.maxTtlMillis(),
            begun.defaultTtlMillis(),
            begun.featureLevel(),
            0,
            null,
            begun.levelVersion(),
            0);
    List<Entity> image = List.of(info);
    return new SimCoordinator.Snapshot(0, 0, image, new InMemoryStore(image, HISTORY));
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
        Map.of());
  }
}
