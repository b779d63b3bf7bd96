package io.baton.agent;

/** What a service is in its group. */
public enum Role {
  /** It holds no lease, onActive has not returned yet, or the lease is being released. */
  PASSIVE,
  /**
   * It holds a lease ({@link Lease#isHeld}) that is not being released, and onActive has returned.
   */
  ACTIVE
}
