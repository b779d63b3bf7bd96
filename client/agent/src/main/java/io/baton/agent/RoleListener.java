package io.baton.agent;

/**
 * What a service does when its role changes. The calls of one group come one after the other, in
 * pairs: each onActive is followed by exactly one onPassive, even if it threw. They may block; the
 * lease is renewed meanwhile. A call is interrupted if it takes longer than the group's {@code
 * promote-deadline} or {@code demote-deadline} allows, or if the lease runs out.
 */
public interface RoleListener {
  /**
   * Starts the service's activity; returns when it is active.
   *
   * @param lease already valid; its epoch is to fence every write
   * @throws Exception the lease is given back, and the member is no candidate for 1 s to 30 s
   */
  void onActive(Lease lease) throws Exception;

  /**
   * Stops the service's activity; nothing of it may be left when this returns. The lease is invalid
   * already, but nobody else gets it before this returns or {@link Lease#remainingToStop} has run
   * out. In a planned handover the agent keeps renewing, so this call may take far longer than the
   * TTL. After a revocation it has only what was left of the TTL.
   *
   * @throws ForcedStopException to report that the activity has stopped, but by force
   * @throws Exception is logged; the activity counts as stopped by force
   */
  void onPassive(Cause cause) throws Exception;

  /** As {@link #onPassive(Cause)}, for those who want to know which lease ended. */
  default void onPassive(Lease lease, Cause cause) throws Exception {
    onPassive(cause);
  }
}
