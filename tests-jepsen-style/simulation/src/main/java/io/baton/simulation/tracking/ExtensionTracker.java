package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records what confirmed extensions have promised, in true time. A promise counts even if the agent
 * never learns of it. Its length is computed from the messages, and not taken from the agent.
 */
public final class ExtensionTracker {
  /** A request for an extension, and what its confirmation promises to each membership. */
  public record Extension(long session, List<Cover> covers) {}

  /** The time until which a confirmation covers the ticket that a membership has. */
  public record Cover(String group, long ticket, long until) {}

  private record Membership(long session, String group) {}

  private final SimulatedCluster cluster;

  /** The end of each extended ticket's cover, by membership and log index. */
  private final Map<Membership, TreeMap<Long, Long>> covers = new HashMap<>();

  private final Map<Long, List<String>> groups = new HashMap<>();

  public ExtensionTracker(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public Extension onSent(SimAgent agent, ExtensionRequest request) {
    cluster.recordCase(CoverageCase.ASKED_FOR_LOCK, agent.locksDependOnDeadline());
    cluster.recordCase(CoverageCase.ASKED_FOR_GRANT, agent.hasWaitingGrant());
    groups.put(request.session(), agent.groups());
    List<Cover> promised = new ArrayList<>();
    for (SimMembership each : agent.memberships()) {
      AcknowledgedRenewals.Extendable last = each.renewals().extendable();
      // A voter that extends a ticket would also extend any later one.
      if (last != null
          && last.session() == request.session()
          && last.ticket() >= request.ticket().index()) {
        long until =
            Math.min(
                cluster.scheduler().now() + last.renewal().ttlNanos(),
                last.renewal().sentAt() + cluster.maxTtlMillis() * SimScheduler.MILLI);
        promised.add(new Cover(each.group(), last.ticket(), until));
      }
    }
    return new Extension(request.session(), promised);
  }

  public void onConfirmed(Extension extension) {
    cluster.recordCase(CoverageCase.EXTENDED_SEVERAL_GROUPS, extension.covers.size() > 1);
    for (Cover each : extension.covers) {
      covers
          .computeIfAbsent(new Membership(extension.session, each.group), _ -> new TreeMap<>())
          .merge(each.ticket, each.until, Math::max);
    }
  }

  /** Returns until when extensions cover all of a session's groups, by tickets before an index. */
  public long allCoveredUntil(long session, long toIndex) {
    return groups.getOrDefault(session, List.of()).stream()
        .mapToLong(group -> coveredUntil(session, group, 0, toIndex))
        .min()
        .orElse(0);
  }

  /**
   * Returns until when extensions cover a membership's tickets from one index to before another.
   */
  public long coveredUntil(long session, String group, long fromIndex, long toIndex) {
    TreeMap<Long, Long> tickets = covers.get(new Membership(session, group));
    if (tickets == null) {
      return 0;
    }
    tickets.values().removeIf(until -> until < cluster.scheduler().now());
    return tickets.subMap(fromIndex, toIndex).values().stream().reduce(0L, Math::max);
  }
}
