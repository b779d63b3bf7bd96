package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import java.time.Duration;
import java.util.Optional;

/** The current durations in a group's spec, which a supervisor needs before it takes a lease. */
public record GroupTimes(Duration ttl, Duration demoteDeadline) {
  /**
   * The metadata key with which a member states the shortest TTL that it can work with, in
   * milliseconds. From feature level 4, the coordinators reject a change to a shorter one.
   */
  public static final String MIN_TTL_KEY = "baton.min-ttl-millis";

  /** Returns the durations, or empty while the agent is not a member. */
  public static Optional<GroupTimes> of(Agent agent, String group) {
    return ((RunningAgent) agent)
        .engine()
        .assignment(group)
        .map(Assignment::timing)
        .map(
            each ->
                new GroupTimes(
                    Duration.ofMillis(each.ttlMillis()), Duration.ofMillis(each.demoteMillis())));
  }
}
