package io.baton.simulation.node;

/**
 * The optional parts of the agent protocol that a simulated agent uses. Agents in other languages
 * may lack them. Every kind runs the production core, and the simulation withholds the messages of
 * the missing parts.
 */
public enum AgentKind {
  FULL,

  /**
   * Uses neither relays nor extensions, and reports neither hangs nor unconfirmed starts. Its lease
   * is revoked at {@code demote-deadline}.
   */
  WITHOUT_EXTENSIONS,

  /** Also handles no release requests, so a planned move must revoke its lease. */
  MINIMAL;

  public boolean handlesReleaseRequests() {
    return this != MINIMAL;
  }
}
