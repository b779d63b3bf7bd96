package io.baton.jepsen.cluster;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import java.util.List;

/** Adds behavior to {@link AgentMain} that only some tests need. */
interface AgentExtension {
  /** Adds nothing. */
  AgentExtension NONE = new AgentExtension() {};

  /** Runs a command from standard input; returns false if it is not one of this extension's. */
  default boolean run(Agent agent, String[] words) {
    return false;
  }

  /** Called from onPassive. */
  default void stop(List<Lease> leases, EventPrinter events) throws InterruptedException {}
}
