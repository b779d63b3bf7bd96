package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;

/**
 * Promise 2: every grant has a larger epoch than all before it, in every group and across
 * deletions.
 */
public final class EpochNeverDecreases extends Invariant {
  private long highest;

  public void granted(HistoryEvent event) {
    if (event.epoch() <= highest) {
      violated("epoch " + event.epoch() + " was granted after epoch " + highest);
    }
    highest = event.epoch();
  }
}
