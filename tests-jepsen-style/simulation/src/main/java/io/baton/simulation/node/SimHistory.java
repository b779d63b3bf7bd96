package io.baton.simulation.node;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reference history of the cluster: every event as recorded by the first coordinator that
 * applied it.
 */
public final class SimHistory {
  /**
   * The events that predate the run, from revision 1 without gaps. They are followed by {@code
   * events}.
   */
  private final List<HistoryEvent> initialEvents;

  private final List<HistoryEvent> events = new ArrayList<>();

  /** The events of earlier clusters that led to the restored backup. */
  private final List<HistoryEvent> restoredEvents = new ArrayList<>();

  /** The revisions at which a restore has cut off the history. */
  private final TreeSet<Long> cuts = new TreeSet<>(List.of(0L));

  /** The revision before the first of {@code events}. */
  private long base;

  public SimHistory(List<HistoryEvent> initialEvents) {
    this.initialEvents = initialEvents;
    this.base = initialEvents.size();
  }

  /** Begins the history of a new cluster. The next event may skip revisions. */
  public void onRestored(long backupRevision) {
    restoredEvents.addAll(events);
    restoredEvents.removeIf(event -> event.revision() > backupRevision);
    events.clear();
    base = backupRevision;
    cuts.tailSet(base).clear();
    cuts.add(base);
  }

  /**
   * Returns the last revision, up to the given one, at which a restore cut off the history, or 0.
   */
  public long lastCut(long revision) {
    return Objects.requireNonNull(cuts.floor(revision));
  }

  /** Returns the revision of the last event. */
  public long newest() {
    return base + events.size();
  }

  /** Appends the events that the coordinator has applied and that are not yet in this history. */
  public void appendNewEvents(SimCoordinator from) {
    if (from.state().revision() > newest()) {
      append(from.events(newest() + 1));
    }
  }

  public void append(List<HistoryEvent> newEvents) {
    if (events.isEmpty()
        && !newEvents.isEmpty()
        && newEvents.get(0).type() == HistoryEvent.Type.CLUSTER_RESTORED) {
      base = newEvents.get(0).revision() - 1;
      cuts.add(base);
    }
    events.addAll(newEvents);
  }

  /** Returns all events that led to the current state, including those before a restore. */
  public Stream<HistoryEvent> acrossRestores() {
    return Stream.of(initialEvents, restoredEvents, events).flatMap(List::stream);
  }

  /** Returns the event at a revision, or null if there is none. */
  public @Nullable HistoryEvent event(long revision) {
    if (revision >= 1 && revision <= initialEvents.size()) {
      return initialEvents.get((int) revision - 1);
    }
    return revision > base && revision <= newest() ? events.get((int) (revision - base - 1)) : null;
  }
}
