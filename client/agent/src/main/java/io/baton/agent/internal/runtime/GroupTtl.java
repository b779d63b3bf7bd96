package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import java.time.Duration;
import java.util.Optional;

/** Tells a supervisor the TTL of its group. */
public final class GroupTtl {
  private GroupTtl() {}

  /** Returns the group's current TTL, or empty while the agent is not a member. */
  public static Optional<Duration> of(Agent agent, String group) {
    return ((RunningAgent) agent)
        .engine()
        .assignment(group)
        .map(assignment -> Duration.ofMillis(assignment.ttlMillis()));
  }
}
