package io.baton.agent.internal.protocol.takeover;

/** The reason why a member is not expected to do the work, whatever its readiness. */
public enum Obstacle {
  NONE,
  /** No process of the member's program asks for the role. */
  ROLE_NOT_REQUESTED,
  /** The member's standby check fails, or it has recently failed to start. */
  CANNOT_START,
  /** The member's rollout ID has failed its trial. Only the coordinators decide this. */
  ROLLOUT_FAILED
}
