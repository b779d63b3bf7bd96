package io.baton.coordinator.state.model;

import java.util.Locale;

/** Why a release request was withdrawn. */
public enum AbortReason {
  /** {@code demote-deadline} passed, and the group's policy is to abort. */
  DEADLINE(ChangeCause.DEADLINE_PASSED),
  /** An operator aborted the handover. */
  OPERATOR(ChangeCause.REQUESTED),
  /** The holder is no longer drained. */
  UNDRAINED(ChangeCause.REQUESTED),
  /** The change of the spec that required the move was reverted. */
  SPEC_CHANGED(ChangeCause.SPEC_CHANGED),
  /** No member is left to take over, and the group would have too few active members. */
  NO_SUCCESSOR(ChangeCause.HANDOVER_ABORTED),
  /** The work has not stopped although it was interrupted, and no operator asked for the move. */
  NOT_STOPPED(ChangeCause.DEADLINE_PASSED);

  private final ChangeCause cause;

  AbortReason(ChangeCause cause) {
    this.cause = cause;
  }

  public ChangeCause cause() {
    return cause;
  }

  /**
   * Returns whether the reason for the move still applies, so that the move would be requested
   * again immediately unless the lease is pinned.
   */
  public boolean pinsLease() {
    return this == DEADLINE || this == OPERATOR || this == NOT_STOPPED;
  }

  /** Returns the name of this reason in events and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
