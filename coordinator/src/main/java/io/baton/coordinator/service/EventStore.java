package io.baton.coordinator.service;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryRetention;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * History on disk, and how far it goes. Owned by the core thread. Any failure stops the process: it
 * is never an answer. The state itself is in memory, and in {@link SnapshotStore}.
 */
public interface EventStore {
  /**
   * Writes what one log entry added to history.
   *
   * @param touched what else it changed: new values by key; empty: the entity is gone
   * @param lasting those of the events that outlive the newest ones, until their {@link
   *     HistoryRetention} has lost the page that they are on
   * @param compactedRevision other events at or below it are to be forgotten
   */
  void write(
      long term,
      long index,
      Map<Entity.Key, Optional<Entity>> touched,
      List<HistoryEvent> events,
      List<HistoryEvent> lasting,
      long compactedRevision);

  /** Remembers the index of an entry that changed nothing of ours. */
  void mark(long term, long index);

  /** Events with {@code revision >= from}, ascending, at most {@code limit}. */
  List<HistoryEvent> eventsFrom(long from, int limit);

  /** Events with {@code revision <= from}, descending, at most {@code limit}. */
  List<HistoryEvent> eventsBackFrom(long from, int limit);

  /**
   * Lasting events with {@code revision >= from}, ascending, at most {@code limit}.
   *
   * @param group empty: of all
   */
  List<HistoryEvent> lastingFrom(String group, long from, int limit);

  /** The same with {@code revision <= from}, descending. */
  List<HistoryEvent> lastingBackFrom(String group, long from, int limit);
}
