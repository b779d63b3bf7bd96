package io.baton.spring;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Role;
import io.baton.spring.internal.ConfiguredGroups;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the agent's details for the Actuator endpoints. It reads local state, and never calls a
 * coordinator.
 */
public final class AgentReport {
  private final Agent agent;
  private final ConfiguredGroups groups;

  AgentReport(Agent agent, ConfiguredGroups groups) {
    this.agent = agent;
    this.groups = groups;
  }

  /**
   * Returns {@code group}, {@code member}, {@code role}, {@code active} and {@code connected}; also
   * {@code epoch} and {@code problem} if there is one. The details of any other groups are under
   * {@code groups}, by name.
   */
  public Map<String, Object> details() {
    Map<String, Object> details = detailsOf(groups.defaultGroup());
    details.put("connected", agent.isConnected());
    agent.problem().ifPresent(problem -> details.put("problem", problem));
    Map<String, Object> others = new LinkedHashMap<>();
    groups.others().forEach(each -> others.put(each.group(), detailsOf(each)));
    if (!others.isEmpty()) {
      details.put("groups", others);
    }
    return details;
  }

  private Map<String, Object> detailsOf(ConfiguredGroups.Membership membership) {
    String group = membership.group();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("group", group);
    details.put("member", membership.member());
    GroupHandle handle = agent.group(group);
    // If the application declares a mode, role() and lease() count as work under the role.
    boolean peeks = !membership.settings().createGroup().isEmpty();
    Optional<Lease> lease = peeks ? handle.peekLease() : handle.lease();
    Role implied = lease.isPresent() ? Role.ACTIVE : Role.PASSIVE;
    details.put("role", (peeks ? implied : handle.role()).name());
    lease.ifPresent(held -> details.put("epoch", held.epoch()));
    details.put(
        "active", handle.activeMembers().stream().map(ActiveMember::member).distinct().toList());
    return details;
  }
}
