package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.simulation.node.SimHistory;
import java.util.List;
import java.util.Objects;

/**
 * Checks that a watch receives exactly the events of the history that it subscribed to, up to the
 * end of the run (guarantee 6). A watch may receive COMPACTED only for events that are outside the
 * retained history.
 */
public final class WatchesMatchHistory extends Invariant {
  private final SimHistory history;

  public WatchesMatchHistory(SimHistory history) {
    this.history = history;
  }

  /**
   * Checks a delivery, which must contain all matching events from {@code next} up to {@code
   * revision}.
   *
   * @param group the watched group, or empty for all groups
   * @return the number of events that were skipped because they belong to other groups
   */
  public long onDelivered(String group, long next, List<HistoryEvent> events, long revision) {
    int matched = 0;
    long skipped = 0;
    for (long at = next; at <= revision; at++) {
      HistoryEvent event = history.event(at);
      if (event != null && !group.isEmpty() && !event.group().equals(group)) {
        skipped++;
      } else if (event == null
          || matched == events.size()
          || !Objects.equals(event, events.get(matched++))) {
        recordViolation(
            "a watch at revision "
                + next
                + " received "
                + events
                + ", but the history contains "
                + event);
        return skipped;
      }
    }
    if (matched < events.size()) {
      recordViolation(
          "a watch up to revision "
              + revision
              + " received the extra event "
              + events.get(matched));
    }
    return skipped;
  }

  /**
   * Checks a COMPACTED response.
   *
   * @param next the revision that the watch requested
   * @param floor the revision up to which the history was reported as compacted
   * @param applied the revision that the responding coordinator has applied
   */
  public void onCompacted(long next, long floor, long applied) {
    long allowed = Math.max(history.lastCut(applied), applied - StateLimits.EVENTS_KEPT);
    if (floor != allowed || next > floor) {
      recordViolation(
          "a watch at revision "
              + next
              + " received COMPACTED up to revision "
              + floor
              + ", but the history should be compacted up to revision "
              + allowed);
    }
  }

  /** Checks at the end of the run that a watch has received everything up to {@code revision}. */
  public void checkAtEnd(String watcher, long next, long revision) {
    if (next <= revision) {
      recordViolation(watcher + " is still waiting for revision " + next + " of " + revision);
    }
  }
}
