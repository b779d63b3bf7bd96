package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.RoleListener;

/** A bean of this type starts the agent: to add checks, say, or through a bridge. */
@FunctionalInterface
public interface AgentStarter {
  /**
   * Starts it.
   *
   * @param builder has what the properties say
   * @param listener has to become the agent's: it calls the application
   */
  Agent start(AgentBuilder builder, RoleListener listener);
}
