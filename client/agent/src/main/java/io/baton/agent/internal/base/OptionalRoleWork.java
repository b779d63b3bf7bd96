package io.baton.agent.internal.base;

/**
 * Implemented by the listener of a framework, which registers it whether or not the application
 * uses the role. Any other listener counts as work that is bound to the role; see {@link
 * io.baton.agent.AgentBuilder#createGroup}.
 */
public interface OptionalRoleWork {
  /**
   * Returns whether the listener starts any work when the member becomes active. The agent asks
   * when it starts, and when the service sets its readiness, on the caller's thread.
   */
  boolean hasRoleWork();
}
