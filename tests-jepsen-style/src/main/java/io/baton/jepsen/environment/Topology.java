package io.baton.jepsen.environment;

import java.time.Duration;
import java.util.List;

/**
 * Who is in a {@link TestEnvironment}.
 *
 * @param coordinators how many at a time
 * @param teams the groups, with their members
 * @param membersWrite whether the active ones write all the time
 * @param bound how long it may take until everything is whole
 */
public record Topology(
    int coordinators, List<GroupPlan> teams, boolean membersWrite, Duration bound) {
  public Topology {
    teams = List.copyOf(teams);
  }
}
