package io.baton.agent;

/** The role of a member in its group. */
public enum Role {
  /**
   * The member holds no lease, {@code onActive} has not returned yet, or the lease is being
   * released.
   */
  PASSIVE,
  /**
   * The member holds a lease ({@link Lease#isHeld}) that is not being released, and {@code
   * onActive} has returned.
   */
  ACTIVE
}
