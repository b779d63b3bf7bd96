package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * A graceful release in progress: the holder is finishing its work, and its lease stays valid and
 * is renewed meanwhile. Nothing is granted because of a release; the slot is free only once the
 * lease has ended. Available from feature level 3.
 *
 * @param atMillis the proposer's wall-clock time, for display only
 * @param cause the planned move that requested the release; {@code LEFT} or {@code RESIGNED} if the
 *     holder started it; {@code HANDOVER_ABORTED} if the holder is still stopping after an abort
 * @param target the intended successor, or empty for the best candidate
 * @param detail the holder's reason, if the holder started the release
 * @param orderedBy the operator who requested the release, or null if there is none
 * @param missedDeadlines how often {@code demote-deadline} has passed; 0 below feature level 7
 */
public record GracefulRelease(
    long revision,
    long atMillis,
    ChangeCause cause,
    String target,
    String detail,
    @Nullable Actor orderedBy,
    int missedDeadlines) {

  /** Returns whether the holder must interrupt its work, because the deadline has passed. */
  public boolean isOverdue() {
    return missedDeadlines > 0;
  }

  /** Returns whether the work has outlasted a second deadline. No timer runs after that. */
  public boolean isStalled() {
    return missedDeadlines > 1;
  }

  public GracefulRelease missDeadline() {
    return new GracefulRelease(
        revision, atMillis, cause, target, detail, orderedBy, missedDeadlines + 1);
  }

  /** Returns whether no operator has asked for this move, so that it is given up if it stalls. */
  public boolean isAutomatic() {
    return switch (cause) {
      case FAILBACK, REBALANCED, ROLLOUT, ROLE_UNUSED -> true;
      default -> false;
    };
  }

  /** Returns whether the coordinator requested this release. Only a request can be withdrawn. */
  public boolean isRequest() {
    return !isVoluntary(cause) && !followsAbort();
  }

  /**
   * Returns whether the holder is stopping only because it had begun to stop before the handover
   * was aborted.
   */
  public boolean followsAbort() {
    return cause == ChangeCause.HANDOVER_ABORTED;
  }

  /**
   * Returns whether a release with this cause is the holder's own initiative, and so has no
   * deadline.
   */
  public static boolean isVoluntary(ChangeCause cause) {
    return cause == ChangeCause.LEFT || cause == ChangeCause.RESIGNED;
  }
}
