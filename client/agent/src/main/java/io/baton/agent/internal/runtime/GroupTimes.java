package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import java.time.Duration;
import java.util.Optional;

/**
 * The current durations in a group's spec, which a supervisor needs before it takes a lease.
 *
 * @param progressDeadlines whether the deadlines limit the time without progress
 * @param maxSilence how long work may give no sign of progress, or zero for no limit
 */
public record GroupTimes(
    Duration ttl,
    Duration promoteDeadline,
    Duration demoteDeadline,
    boolean progressDeadlines,
    Duration maxSilence) {
  /** Returns the durations, or empty while the agent is not a member. */
  public static Optional<GroupTimes> of(Agent agent, String group) {
    return ((RunningAgent) agent).engine().groups().get(group).assignment().map(GroupTimes::of);
  }

  private static GroupTimes of(Assignment assignment) {
    var timing = assignment.timing();
    ReplicationView replication = assignment.replication();
    return new GroupTimes(
        Duration.ofMillis(timing.ttlMillis()),
        Duration.ofMillis(timing.promoteMillis()),
        Duration.ofMillis(timing.demoteMillis()),
        replication != null && replication.details().availability().progressDeadlines(),
        Duration.ofMillis(timing.maxSilenceMillis()));
  }
}
