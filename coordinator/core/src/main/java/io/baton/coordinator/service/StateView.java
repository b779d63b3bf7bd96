package io.baton.coordinator.service;

import io.baton.coordinator.service.extension.WaitingFailover;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.List;
import java.util.OptionalLong;

/**
 * The data that a query may read. A view is valid for one call on the core thread, and the query
 * must not keep references to its contents.
 */
public interface StateView {
  /** Returns the applied state. */
  ClusterState state();

  /** Returns the store of the event history. */
  EventStore store();

  /** Returns the status of the Raft log. */
  LogStatus log();

  /**
   * Returns the lease time in milliseconds since this coordinator applied the session's last
   * renewal, or empty if the session is unknown.
   */
  OptionalLong silentMillis(long session);

  /**
   * Returns the lease time in milliseconds until a delay ends on this coordinator's clock. The
   * result is never negative.
   */
  default long remainingMillis(PendingDelay wait) {
    return wait.millis();
  }

  /** Returns the current leader, as far as this coordinator knows it. */
  LeaderHint leader();

  /**
   * Returns the leader's wall-clock time of the latest round that this coordinator knows of, or 0
   * if there is none.
   */
  default long knownAtMillis() {
    return 0;
  }

  /** Returns the number of sessions that have a stream to this coordinator. */
  default int streams() {
    return 0;
  }

  /** Returns whether the cluster issues tickets, and every known agent extends them. */
  default boolean allAgentsExtend() {
    return false;
  }

  /** Returns the failovers that wait for the consent of a majority. Only the leader knows them. */
  default List<WaitingFailover> waitingFailovers() {
    return List.of();
  }

  /** Returns the number of watches that this coordinator serves. */
  default int watches() {
    return 0;
  }

  /** Returns whether free disk space is below the watermark. */
  boolean readOnly();

  /**
   * Returns the time over which standbys should spread their reconnections to a new leader, or 0 if
   * this coordinator has CPU time to spare.
   */
  default int reconnectWindowMillis() {
    return 0;
  }
}
