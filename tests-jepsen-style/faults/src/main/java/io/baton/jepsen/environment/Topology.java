package io.baton.jepsen.environment;

import java.time.Duration;
import java.util.List;

/**
 * Describes the processes of a {@link TestEnvironment}.
 *
 * @param coordinators the number of coordinators in the cluster at any time
 * @param groupPlans the groups and their members
 * @param membersWrite whether active members write continuously
 * @param oldAgents whether some members use the agent of release 0.4.0
 * @param recoveryTimeout the maximum time allowed for recovery
 */
public record Topology(
    int coordinators,
    List<GroupPlan> groupPlans,
    boolean membersWrite,
    boolean oldAgents,
    Duration recoveryTimeout) {
  public Topology {
    groupPlans = List.copyOf(groupPlans);
  }
}
