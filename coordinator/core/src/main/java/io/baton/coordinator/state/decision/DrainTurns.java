package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.DrainScope;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moves that host and zone drains make after one command, group by group. It considers
 * the groups that have changed, and all groups once a turn may have ended (see {@link DrainOrder}).
 */
public final class DrainTurns {
  private final ClusterState state;
  private final FollowUpDecisions followUps;
  private final DrainOrder order;
  private final TreeSet<String> changedGroups = new TreeSet<>();
  private boolean allGroups;

  /** The last group that the previous search has passed over, or empty. */
  private String passed = "";

  public DrainTurns(ClusterState state, FollowUpDecisions followUps) {
    this.state = state;
    this.followUps = followUps;
    this.order = new DrainOrder(state);
  }

  public void consider(String group) {
    changedGroups.add(group);
  }

  public void considerAll() {
    allGroups = true;
  }

  /**
   * Returns the next events of one group, or none if no group can move. Apply them, and all other
   * follow-up events, before the next call, because they can change which group is next.
   *
   * <p>From feature level 4 on, the search continues where the previous one ended, so that the
   * groups that cannot move are not evaluated again for each one that can.
   */
  public List<Event> next() {
    if (!state.hasHostOrZoneDrains()) {
      return List.of();
    }
    boolean resumes = !passed.isEmpty() && state.cluster().has(ReplayRule.DRAIN_SEARCH_RESUMES);
    List<Event> events = resumes ? searchAfter(passed) : List.of();
    return events.isEmpty() ? searchAfter("") : events;
  }

  private List<Event> searchAfter(String start) {
    passed = start;
    for (String name = groupAfter(passed); name != null; name = groupAfter(passed)) {
      for (DrainScope scope : order.drainedScopesWithLeases(name)) {
        List<Event> events = order.isTurnOf(name, scope) ? followUps.of(name, scope) : List.of();
        if (!events.isEmpty()) {
          return events;
        }
      }
      passed = name;
    }
    return List.of();
  }

  private @Nullable String groupAfter(String name) {
    return allGroups ? order.nextInTurn(name) : changedGroups.higher(name);
  }
}
