package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.OptionalLong;

/**
 * What a query may look at, for the length of one call on the core thread. Nothing of it may be
 * kept.
 */
public interface StateView {
  /** The applied state. */
  ClusterState state();

  /** The history. */
  EventStore store();

  /** What the log knows. */
  LogStatus log();

  /**
   * Milliseconds of lease time since a session's last renewal was applied here; empty for an
   * unknown session.
   */
  OptionalLong silentMillis(long session);

  /** Milliseconds of lease time until a wait is over, by this coordinator's clock; at least 0. */
  default long remainingMillis(PendingDelay wait) {
    return wait.millis();
  }

  /** Who leads. */
  LeaderHint leader();

  /** The last moment of which this coordinator knows, by a leader's wall clock; 0: of none. */
  default long knownAtMillis() {
    return 0;
  }

  /** How many sessions have a stream to this coordinator. */
  default int streams() {
    return 0;
  }

  /** How many watches it serves. */
  default int watches() {
    return 0;
  }

  /** Whether disk space is below the watermark. */
  boolean readOnly();
}
