package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives a supervisor the result of the coordinators' check that its group is safe for a floating IP
 * address.
 */
public final class FloatingIpCheck {
  private static final String UNCHECKED =
      "the coordinators have not checked the group for a floating IP";

  private FloatingIpCheck() {}

  /**
   * Returns why the group is unsafe, or an empty string if it is safe. There is no result while the
   * agent is not a member.
   */
  public static Optional<String> obstacle(Agent agent, String group) {
    return ((RunningAgent) agent)
        .engine()
        .groups()
        .get(group)
        .assignment()
        .map(each -> Objects.requireNonNullElse(each.floatingIpObstacle(), UNCHECKED));
  }
}
