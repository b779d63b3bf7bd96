package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;

/**
 * Checks that every grant has a higher epoch than all earlier grants, across groups and group
 * deletions (guarantee 2).
 */
public final class EpochNeverDecreases extends Invariant {
  private long highest;

  public void onLeaseGranted(HistoryEvent event) {
    if (event.epoch() <= highest) {
      recordViolation("epoch " + event.epoch() + " was granted after epoch " + highest);
    }
    highest = event.epoch();
  }
}
