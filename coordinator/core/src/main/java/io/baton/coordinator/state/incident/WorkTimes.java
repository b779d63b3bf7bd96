package io.baton.coordinator.state.incident;

/**
 * A member's own account of the latest stop and the latest start of its work in a group, in Unix
 * milliseconds on the leader's clock.
 *
 * @param stopEpoch the epoch under which the work stopped, or 0 if it never has
 * @param lastWorkedMillis when that work was last known to run, or 0 if that is unknown
 * @param startUncertaintyMillis how much earlier the work may have started
 */
public record WorkTimes(
    long stopEpoch,
    long lastWorkedMillis,
    long stoppedMillis,
    long startEpoch,
    long startedMillis,
    long startUncertaintyMillis) {
  /** Returns whether the work has started again under the lease under which it stopped. */
  boolean isRestart() {
    return stopEpoch == startEpoch && startedMillis >= stoppedMillis;
  }
}
