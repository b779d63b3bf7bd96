package io.baton.simulation.tracking;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import org.jspecify.annotations.Nullable;

/** Classifies the history events by which a lease starts to leave its holder. */
public final class LeaseMoveClassifier {
  private LeaseMoveClassifier() {}

  /**
   * Returns whether the event is the first step of a move: a release, or a revocation that does not
   * merely conclude a release. The failover rules are checked against this step.
   */
  public static boolean startsMove(HistoryEvent event) {
    return event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED
        || (event.type() == HistoryEvent.Type.LEASE_REVOKED && trigger(event).isEmpty());
  }

  /**
   * Returns the trigger that turned a release into this revocation, or an empty string if there was
   * no release.
   */
  public static String trigger(HistoryEvent event) {
    return event.details().getOrDefault("trigger", "");
  }

  /**
   * Returns whether the event withdraws a release request, rather than only cancelling a queued
   * drain.
   */
  static boolean withdrawsRequest(HistoryEvent event) {
    return event.type() == HistoryEvent.Type.LEASE_RELEASE_ABORTED
        && !event.details().containsKey("queued");
  }

  /** Returns whether the lease was taken from its holder, rather than lost or given up by it. */
  public static boolean isTaken(@Nullable ChangeCause cause) {
    return isPlanned(cause)
        || cause == ChangeCause.REVOKED
        || cause == ChangeCause.FAILOVER
        || cause == ChangeCause.UNHEALTHY
        || cause == ChangeCause.HANDOVER_ABORTED;
  }

  /** Returns whether the holder itself chose to give up the lease. */
  public static boolean isVoluntary(@Nullable ChangeCause cause) {
    return cause == ChangeCause.RESIGNED || cause == ChangeCause.LEFT;
  }

  /** Returns whether a grant with this cause is a failover: the previous holder has failed. */
  public static boolean isFailure(@Nullable ChangeCause cause) {
    return cause == ChangeCause.UNHEALTHY
        || !(cause == null
            || cause == ChangeCause.FREE_SLOT
            || isTaken(cause)
            || isVoluntary(cause));
  }

  /** Returns whether a move with this cause waits for a holder that handles release requests. */
  public static boolean isPlanned(@Nullable ChangeCause cause) {
    return cause == ChangeCause.SWITCHOVER
        || cause == ChangeCause.ROLLOUT
        || cause == ChangeCause.ROLE_UNUSED
        || cause == ChangeCause.DRAINED
        || cause == ChangeCause.FAILBACK
        || cause == ChangeCause.REBALANCED
        || cause == ChangeCause.SPEC_CHANGED;
  }
}
