package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;

/** Where the agent gets its roles from: real coordinators, a test cluster, or nowhere. */
public interface Coordination {
  /** Adds the connection, and the settings that depend on it, to the builder. */
  void configure(AgentBuilder builder);

  /** Called when the member has become a candidate. The application's start waits for this. */
  void afterReady(Agent agent);
}
