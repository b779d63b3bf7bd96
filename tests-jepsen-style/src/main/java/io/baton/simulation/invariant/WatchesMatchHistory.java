package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.simulation.node.SimHistory;
import java.util.List;
import java.util.Objects;

/**
 * Checks that a watch receives exactly the events of the history that it subscribed to, up to the end of the run (guarantee 6). A watch may receive COMPACTED only for events that are outside the retained history.
 */
public final class WatchesMatchHistory extends Invariant {
  private final SimHistory history;

  public WatchesMatchHistory(SimHistory history) {
    this.history = history;
  }

  /**
   * Checks a delivery, which must contain all matching events from {@code next} up to {@code revision}.
   * @param group the watched group, or empty for all groups
   * @return the number of events that were skipped because they belong to other groups
   */
  public long delivered(String group, long next, List<HistoryEvent> events, long revision) {
    int told = 0;
    long passedOver = 0;
    for (long at = next; at <= revision; at++) {
      HistoryEvent event = history.event(at);
      if (event != null && !group.isEmpty() && !event.group().equals(group)) {
        passedOver++;
      } else if (event == null
          || told == events.size()
          || !Objects.equals(event, events.get(told++))) {
        violated(
            "a watch at revision " + next + " received " + events + ", but the history contains " + event);
        return passedOver;
      }
    }
    if (told < events.size()) {
      violated("a watch up to revision " + revision + " received the extra event " + events.get(told));
    }
    return passedOver;
  }

  /**
   * Checks a COMPACTED response.
   * @param next the revision that the watch requested
   * @param floor the revision up to which the history was reported as compacted
   * @param applied the revision that the responding coordinator has applied
   */
  public void compacted(long next, long floor, long applied) {
    long allowed = Math.max(0, applied - StateLimits.EVENTS_KEPT);
    if (floor != allowed || next > floor) {
      violated(
          "a watch at revision " + next + " received COMPACTED up to revision " + floor + ", but the history should be compacted up to revision " + allowed);
    }
  }

  /**
   * Checks at the end of the run that a watch has received everything up to {@code revision}.
   */
  public void settled(String watcher, long next, long revision) {
    if (next <= revision) {
      violated(watcher + " is still waiting for revision " + next + " of " + revision);
    }
  }
}
