package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest state of a replicated service, and decides when it needs a report of its own.
 */
final class ReplicaReporting {
  private @Nullable ReplicationView view;
  private @Nullable ReplicaUpdate update;
  private long joinRevision;

  /** Handles an assignment of the current membership, and returns whether a report is due. */
  boolean onAssignment(InboundMessage.Assignment assignment) {
    boolean unreported = view == null || joinRevision != assignment.joinRevision();
    view = assignment.replication();
    joinRevision = assignment.joinRevision();
    return unreported && current() != null;
  }

  /** Stores the update, and returns whether a report is due. */
  boolean onUpdate(ReplicaUpdate next) {
    ReplicaUpdate previous = update;
    update = next;
    return view != null && next.isUrgentAfter(previous, view);
  }

  /** Returns whether a decision waits for the update, so that each keepalive must repeat it. */
  boolean isAwaited() {
    return view != null
        && update != null
        && (update.proposal() != null || view.positionRequest() != 0);
  }

  /** Returns what to send, or null unless both the service and the group use replication. */
  @Nullable ReplicaUpdate current() {
    return view == null ? null : update;
  }
}
