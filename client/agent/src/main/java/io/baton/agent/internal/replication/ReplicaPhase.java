package io.baton.agent.internal.replication;

/** The phases of a replicated service, in the order in which a lease goes through them. */
public enum ReplicaPhase {
  /** The service is a replica, and follows the primary if there is one. */
  PASSIVE,
  /** The lease was granted. The copy is verified, and the inherited in-sync set is applied. */
  PREPARING,
  /** The listener's {@code onActive} may run. */
  PROMOTING,
  /** The promotion is verified, and the member commits its own in-sync set. */
  CONFIRMING,
  /** The promotion is complete. */
  PRIMARY,
  /** The service cannot be the primary, so the lease must be given up. */
  FAILED,
  /** The listener's {@code onPassive} may run. */
  DEMOTING,
  /** The final offset is read. */
  FINISHING;

  /** Returns whether the agent is working on its own part of a promotion. */
  boolean isStarting() {
    return this == PREPARING || this == CONFIRMING;
  }

  /** Returns whether probes must show the chosen copy in the expected role. */
  boolean verifiesRole() {
    return isStarting() || this == PRIMARY;
  }

  /** Returns whether the service must not be a primary. */
  boolean isDemoted() {
    return this == PASSIVE || this == FINISHING;
  }
}
