package io.baton.agent;

import java.util.concurrent.CompletionStage;

/**
 * A non-blocking variant of {@link RoleListener}, with the same guarantees. A call counts as
 * returned when its stage completes, and as failed if the stage completes exceptionally. A stage
 * cannot be interrupted, so if it overruns its lease, the agent goes straight to the {@link
 * EmergencyHook}.
 */
public interface AsyncRoleListener {
  /**
   * Starts the service's work.
   *
   * @param lease the lease, which is already valid. Use its epoch to fence every write
   * @return a stage that completes when the service is active
   * @throws Exception if the service cannot start; see {@link RoleListener#onActive}
   */
  CompletionStage<?> onActive(Lease lease) throws Exception;

  /**
   * Stops the service's work.
   *
   * @param lease the lease that has ended
   * @param cause why the lease has ended
   * @return a stage that completes when all work has stopped
   * @throws Exception if the service did not stop cleanly; see {@link
   *     RoleListener#onPassive(Cause)}
   */
  CompletionStage<?> onPassive(Lease lease, Cause cause) throws Exception;
}
