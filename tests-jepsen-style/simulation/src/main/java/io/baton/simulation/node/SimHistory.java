package io.baton.simulation.node;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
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

  public SimHistory(List<HistoryEvent> initialEvents) {
    this.initialEvents = initialEvents;
  }

  /** Returns the revision of the last event. */
  public long newest() {
    return initialEvents.size() + (long) events.size();
  }

  /** Appends the events that the coordinator has applied and that are not yet in this history. */
  public void appendNewEvents(SimCoordinator from) {
    if (from.state().revision() > newest()) {
      append(from.events(newest() + 1));
    }
  }

  public void append(List<HistoryEvent> newEvents) {
    events.addAll(newEvents);
  }

  /** Returns the event at a revision, or null if there is none. */
  public @Nullable HistoryEvent event(long revision) {
    if (revision < 1 || revision > newest()) {
      return null;
    }
    int index = (int) revision - 1;
    return index < initialEvents.size()
        ? initialEvents.get(index)
        : events.get(index - initialEvents.size());
  }
}
