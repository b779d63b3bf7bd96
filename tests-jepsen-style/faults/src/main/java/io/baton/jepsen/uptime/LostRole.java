package io.baton.jepsen.uptime;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.cluster.AgentEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The end of a lease that neither its holder nor a failover rule had asked for.
 *
 * @param nanos when the holder last found the lease valid
 * @param otherStopNanos the last time up to then at which the process was stopping another lease,
 *     which may have been revoked, or {@link Long#MIN_VALUE}
 */
public record LostRole(Holder holder, long epoch, String cause, long nanos, long otherStopNanos) {
  /** {@code CauseChecker} accounts for all other causes. */
  private static final Set<String> CAUSES = Set.of("DEADLINE", "LOST", "SUPERSEDED");

  /**
   * A member of a group.
   *
   * @param ttl the longest TTL that the group has had
   * @param heldByPeers whether the other members can keep a lease valid after it has expired
   */
  public record Holder(String member, String group, Duration ttl, boolean heldByPeers) {}

  /** Finds the lost roles among the events of one process. */
  public static List<LostRole> find(Holder holder, List<AgentEvent> events, ActiveIntervals work) {
    List<LostRole> lost = new ArrayList<>();
    for (AgentEvent event : events) {
      if (event.kind() == AgentEvent.Kind.PASSIVATING && isLoss(event)) {
        // The callback can be much later than the last write, for example behind a slow one.
        work.intervals(new SlotName(holder.group(), event.slot())).stream()
            .filter(interval -> interval.epoch() == event.epoch())
            .map(interval -> Math.min(interval.untilNanos(), event.nanos()))
            .forEach(nanos ->
                lost.add(
                    new LostRole(
                        holder,
                        event.epoch(),
                        event.detail("cause"),
                        nanos,
                        otherStop(events, nanos))));
      }
    }
    return lost;
  }

  private static boolean isLoss(AgentEvent event) {
    return CAUSES.contains(event.detail("cause"));
  }

  private static long otherStop(List<AgentEvent> events, long nanos) {
    return events.stream()
        .filter(
            event -> event.nanos() <= nanos && !event.detail("cause").isEmpty() && !isLoss(event))
        .map(event -> event.kind() == AgentEvent.Kind.PASSIVE ? event.nanos() : nanos)
        .reduce(Long.MIN_VALUE, (earlier, later) -> later);
  }
}
