package io.baton.agent;

/**
 * The service's last resort for stopping its work. The agent runs the hook on a separate thread if
 * a callback is still running after it was interrupted, and the lease is about to move to another
 * member, or a planned handover has waited that long for the stop. See {@link
 * AgentBuilder#emergencyHook(EmergencyHook)}.
 */
@FunctionalInterface
public interface EmergencyHook {
  /**
   * Makes further work under the lease impossible, for example by closing a connection pool. The
   * hook has only milliseconds to do so.
   *
   * @param lease the lease whose work has not stopped
   */
  void stop(Lease lease);
}
