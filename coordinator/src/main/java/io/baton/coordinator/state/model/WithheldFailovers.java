package io.baton.coordinator.state.model;

import io.baton.coordinator.state.LeaseEvent;

/**
 * Counts the failovers that a group would have performed automatically since its failover was set
 * to observe mode. Each {@link LeaseEvent.FailoverWithheld} counts once, so the count is per slot.
 *
 * @param lastAtMillis the wall-clock time of the last withheld failover, or 0 if there was none
 */
public record WithheldFailovers(long count, long lastAtMillis) {
  static final WithheldFailovers NONE = new WithheldFailovers(0, 0);

  public WithheldFailovers next(long atMillis) {
    return new WithheldFailovers(count + 1, atMillis);
  }
}
