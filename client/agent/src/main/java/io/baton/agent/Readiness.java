package io.baton.agent;

/** A member's own report of whether it can take a lease. */
public enum Readiness {
  /** The member is still catching up on its data, and is not a candidate. */
  SYNCING,
  /** The member can take a lease. */
  READY,
  /** The member has found itself to be broken, and is not a candidate. */
  UNHEALTHY
}
