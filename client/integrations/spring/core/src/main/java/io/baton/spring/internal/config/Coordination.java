package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;

/**
 * Supplies the agent with the source of its roles, which is either real coordinators, a test
 * cluster, or local mode.
 */
public interface Coordination {
  /** Adds the connection, and the settings that depend on it, to the builder. */
  void configure(AgentBuilder builder);

  /** Called when the member has become a candidate. Application startup waits for this. */
  void afterReady(Agent agent);
}
