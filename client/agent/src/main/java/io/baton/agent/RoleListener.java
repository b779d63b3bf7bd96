package io.baton.agent;

/**
 * Starts and stops a service's work when its role changes. Register a listener with {@link
 * AgentBuilder#listener(RoleListener)}.
 *
 * <pre>{@code
 * class Scheduler implements RoleListener {
 *   public void onActive(Lease lease) {
 *     jobs.start(lease.epoch());
 *   }
 *
 *   public void onPassive(Cause cause) {
 *     jobs.stopAndWait();
 *   }
 * }
 * }</pre>
 *
 * <p>The calls for one group are made one at a time, and in pairs: each {@code onActive} is
 * followed by an {@code onPassive}, even if it threw. A call may block, and the agent renews the
 * lease meanwhile. The agent interrupts a call if it takes longer than the group's {@code
 * promote-deadline} or {@code demote-deadline} allows, or if the lease expires. A start gets more
 * time, up to ten minutes, if earlier starts have needed it, if no other member could take over, or
 * while it calls {@link io.baton.agent.health.Work#progress}.
 */
public interface RoleListener {
  /**
   * Starts the service's work, and returns once the service is active.
   *
   * @param lease the lease, which is already valid. Use its epoch to fence every write
   * @throws Exception if the service cannot start. The agent then releases the lease, and the
   *     member is not a candidate for 1 s to 4 s
   */
  void onActive(Lease lease) throws Exception;

  /**
   * Stops the service's work. No work may still be running when this method returns.
   *
   * <p>The lease is already invalid, but no other member gets it until this method returns or
   * {@link Lease#remainingToStop} has elapsed. In a planned handover the agent keeps renewing, so
   * the successor waits however long the call takes. After a revocation the call has only the
   * remainder of the TTL.
   *
   * @param cause why the lease has ended
   * @throws ForcedStopException to report that the work has stopped, but by force
   * @throws Exception if the work may still be running. In a planned handover the successor then
   *     waits, and the agent calls this method again, after 0.1 s at first and 5 s at most. In a
   *     failover the work counts as stopped by force
   */
  void onPassive(Cause cause) throws Exception;

  /**
   * Stops the service's work. The default implementation calls {@link #onPassive(Cause)}, whose
   * contract applies. Override this method if the service needs the lease that has ended.
   *
   * @param lease the lease that has ended
   * @param cause why the lease has ended
   */
  default void onPassive(Lease lease, Cause cause) throws Exception {
    onPassive(cause);
  }
}
