package io.baton.coordinator.state.model;

import io.baton.coordinator.state.LeaseEvent;

/**
 * What a group would have done by itself while its failover was only observed: one for each {@link
 * LeaseEvent.FailoverWithheld}, so for each slot, since its failover is of that kind.
 *
 * @param lastAtMillis wall-clock time of the last one; 0: there was none
 */
public record WithheldFailovers(long count, long lastAtMillis) {
  static final WithheldFailovers NONE = new WithheldFailovers(0, 0);

  public WithheldFailovers next(long atMillis) {
    return new WithheldFailovers(count + 1, atMillis);
  }
}
