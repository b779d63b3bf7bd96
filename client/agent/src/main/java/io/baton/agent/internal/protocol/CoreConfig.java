package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The configuration of an {@link AgentCore}.
 *
 * @param agentId an id that is unique to the agent instance
 * @param endpoints the coordinators' API addresses as host:port; at least one
 * @param members the member's configuration for each group; no group may appear twice
 * @param marginNanos how much earlier than the coordinator's deadline the agent stops, or 0 for
 *     max(250 ms, TTL / 10)
 * @param haltWhenStuck whether to halt the process as the last resort against a callback that
 *     overruns its lease
 * @param closeNanos the close timeout, or {@link #DEFAULT_CLOSE_TIMEOUT}
 * @param expectsRestart whether the process is expected to restart after the agent is closed
 * @param forOneCommand whether the session asks to stay out of the history
 */
public record CoreConfig(
    String agentId,
    List<String> endpoints,
    List<MemberConfig> members,
    long marginNanos,
    boolean haltWhenStuck,
    long closeNanos,
    boolean expectsRestart,
    boolean forOneCommand) {
  /** The minimum margin. Thread scheduling delays reach tens of milliseconds under load. */
  public static final long MIN_MARGIN_NANOS = 50 * NanoTimes.MILLI;

  /** Selects a close timeout of max(15 s, the longest demote deadline + 5 s). */
  public static final long DEFAULT_CLOSE_TIMEOUT = -1;

  public CoreConfig {
    endpoints = List.copyOf(endpoints);
    members = List.copyOf(members);
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("endpoints: at least one is required");
    }
    if (marginNanos != 0 && marginNanos < MIN_MARGIN_NANOS) {
      throw new IllegalArgumentException("margin: must be at least 50 ms");
    }
    Set<String> groups = new HashSet<>();
    for (MemberConfig member : members) {
      if (!groups.add(member.group())) {
        throw new IllegalArgumentException("group " + member.group() + " is configured twice");
      }
    }
  }
}
