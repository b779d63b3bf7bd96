package io.baton.coordinator.state.model;

import java.util.Locale;

/** Why a release request was withdrawn. */
public enum AbortReason {
  /** {@code demote-deadline} passed, and the group's policy is to abort. */
  DEADLINE(Cause.DEADLINE_PASSED),
  /** An operator aborted the handover. */
  OPERATOR(Cause.REQUESTED),
  /** The holder is no longer drained. */
  UNDRAINED(Cause.REQUESTED),
  /** The change of the spec that required the move was reverted. */
  SPEC_CHANGED(Cause.SPEC_CHANGED),
  /** No member is left to take over, and the group would have too few active members. */
  NO_SUCCESSOR(Cause.HANDOVER_ABORTED);

  private final Cause cause;

  AbortReason(Cause cause) {
    this.cause = cause;
  }

  public Cause cause() {
    return cause;
  }

  /**
   * Returns whether the reason for the move still applies, so that the move would be requested
   * again immediately unless the lease is pinned.
   */
  public boolean pinsLease() {
    return this == DEADLINE || this == OPERATOR;
  }

  /** Returns the name of this reason in events and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
