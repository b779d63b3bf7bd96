package io.baton.spring;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import java.util.LinkedHashMap;
import java.util.Map;

/** What the actuator shows of the agent. It asks no coordinator. */
public final class AgentReport {
  private final Agent agent;
  private final BatonProperties properties;

  AgentReport(Agent agent, BatonProperties properties) {
    this.agent = agent;
    this.properties = properties;
  }

  /**
   * {@code group}, {@code member}, {@code role}, {@code connected}, who is {@code active}; and
   * {@code epoch} and {@code problem} where there is one.
   */
  public Map<String, Object> details() {
    String group = properties.group();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("group", group);
    details.put("member", properties.member());
    details.put("role", agent.role(group).name());
    agent.lease(group).ifPresent(lease -> details.put("epoch", lease.epoch()));
    details.put("connected", agent.isConnected());
    details.put(
        "active",
        agent.activeMembers(group).stream().map(ActiveMember::member).distinct().toList());
    agent.problem().ifPresent(problem -> details.put("problem", problem));
    return details;
  }
}
