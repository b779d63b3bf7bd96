package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;

/**
 * Checks that a watch of all groups receives every event exactly once and in order, on any
 * coordinator (guarantee 6).
 */
public final class RevisionHasNoGaps extends Invariant {
  /** Checks a batch of events, and returns the next expected revision. */
  public long onDelivered(long next, List<HistoryEvent> events) {
    long expected = next;
    for (HistoryEvent event : events) {
      if (event.revision() != expected) {
        recordViolation(
            "a watcher expected revision " + expected + " but received " + event.revision());
      }
      expected = event.revision() + 1;
    }
    return expected;
  }
}
