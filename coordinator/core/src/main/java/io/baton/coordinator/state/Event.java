package io.baton.coordinator.state;

import io.baton.coordinator.state.job.JobEvent;
import io.baton.coordinator.state.lock.LockRevoked;
import io.baton.coordinator.state.replica.ReplicationEvent;

/**
 * A single change to the replicated state. Events are grouped into families, and each family has a
 * class that applies them. If an event creates something that is identified by a revision (a
 * session, a membership or an epoch), the identifier is the revision of that event.
 */
public sealed interface Event
    permits ClusterEvent,
        GroupEvent,
        MemberEvent,
        LeaseEvent,
        ReleaseEvent,
        AgreementEvent,
        JobEvent,
        ReplicationEvent,
        LifetimeEvent,
        LockRevoked {
  /**
   * Describes this event for the history.
   *
   * @param before the state before the event is applied
   */
  HistoryEventBuilder toHistoryEvent(ClusterState before);

  /** Returns the minimum revision to assign to this event, or 0 if the next revision will do. */
  default long firstRevision() {
    return 0;
  }

  /** Returns whether this event gets a revision and appears in the history. */
  default boolean isRecorded() {
    return true;
  }
}
