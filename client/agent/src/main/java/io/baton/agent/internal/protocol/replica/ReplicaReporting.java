package io.baton.agent.internal.protocol.replica;

import io.baton.agent.internal.protocol.InboundMessage;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest state of a replicated service, and decides when it needs a report of its own.
 */
public final class ReplicaReporting {
  private @Nullable ReplicationView view;
  private @Nullable ReplicaUpdate update;
  private long joinRevision;

  /**
   * Whether a new agent has yet to respond to the position request that it found when it joined. A
   * position from before that request is withheld. It could remove the last lineage from the
   * records without making this copy a candidate, so that a worse copy would be promoted at once.
   */
  private boolean owesFirstResponse = true;

  /** Handles an assignment of the current membership, and returns whether a report is due. */
  public boolean onAssignment(InboundMessage.Assignment assignment) {
    boolean unreported = view == null || joinRevision != assignment.joinRevision();
    view = assignment.replication();
    joinRevision = assignment.joinRevision();
    return (endFirstResponse() || unreported) && current() != null;
  }

  /** Returns whether the update shows progress that extends the promote deadline. */
  public boolean extendsDeadline(ReplicaUpdate next) {
    return view != null
        && view.details().availability().progressDeadlines()
        && !progressOf(next).isEmpty()
        && !progressOf(next).equals(progressOf(update));
  }

  private static String progressOf(@Nullable ReplicaUpdate update) {
    ReplicaDetails details = update == null ? null : update.report().details();
    return details == null ? "" : details.activity().progress();
  }

  /** Stores the update, and returns whether a report is due. */
  public boolean onUpdate(ReplicaUpdate next) {
    ReplicaUpdate previous = update;
    update = next;
    boolean due = endFirstResponse() || (view != null && next.isUrgentAfter(previous, view));
    return due && current() != null;
  }

  /** Returns whether the first response has just become available, or unnecessary. */
  private boolean endFirstResponse() {
    if (!owesFirstResponse || view == null) {
      return false;
    }
    long request = view.positionRequest();
    owesFirstResponse =
        request != 0 && (update == null || update.report().positionRequest() != request);
    return !owesFirstResponse;
  }

  /** Returns whether a decision waits for the update, so that each keepalive must repeat it. */
  public boolean isAwaited() {
    return view != null
        && update != null
        && (update.proposal() != null || view.positionRequest() != 0);
  }

  /** Returns what to send, or null unless both the service and the group use replication. */
  public @Nullable ReplicaUpdate current() {
    if (view == null || update == null) {
      return null;
    }
    boolean withheld = owesFirstResponse && !update.report().dataId().isEmpty();
    // An update from before the first view has no details, so the coordinators would assume
    // that the copy may follow any primary without announcing it.
    boolean predatesView = view.details().accepted() && update.report().details() == null;
    return withheld || predatesView ? null : update;
  }
}
