package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.RoleListener;

/**
 * Customizes how the agent is started. Declare a bean of this type to add health checks, for
 * example, or to start the agent through a bridge.
 *
 * <pre>{@code
 * AgentStarter starter = (builder, listener) -> builder.zone(lookUpZone()).listener(listener).start();
 * }</pre>
 */
@FunctionalInterface
public interface AgentStarter {
  /**
   * Starts the agent.
   *
   * @param builder a builder that is already configured from the {@code baton} properties
   * @param listener the listener that calls the application's role methods; the implementation must
   *     register it with the agent
   * @return the started agent
   */
  Agent start(AgentBuilder builder, RoleListener listener);
}
