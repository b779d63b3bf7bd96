package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import java.time.Duration;
import java.util.Optional;

/** The current durations in a group's spec, which a supervisor needs before it takes a lease. */
public record GroupTimes(Duration ttl, Duration promoteDeadline, Duration demoteDeadline) {
  /** Returns the durations, or empty while the agent is not a member. */
  public static Optional<GroupTimes> of(Agent agent, String group) {
    return ((RunningAgent) agent)
        .engine()
        .groups()
        .get(group)
        .assignment()
        .map(Assignment::timing)
        .map(
            each ->
                new GroupTimes(
                    Duration.ofMillis(each.ttlMillis()),
                    Duration.ofMillis(each.promoteMillis()),
                    Duration.ofMillis(each.demoteMillis())));
  }
}
