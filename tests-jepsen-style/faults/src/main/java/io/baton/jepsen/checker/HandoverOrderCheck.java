package io.baton.jepsen.checker;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that handovers were graceful: a successor's {@code onActive} must be called only after the
 * previous holder's {@code onPassive} has returned or its process has died. The check does not
 * apply to frozen processes. It is a pure function.
 */
public final class HandoverOrderCheck {
  /**
   * The period in which a member held a slot, until its {@code onPassive} returned or its process
   * died.
   */
  private record Holding(String member, int slot, long from, long until) {}

  private HandoverOrderCheck() {}

  /** Returns a description of each activation after the given time that came too early. */
  public static List<String> violationsIn(List<ProcessLifetime> lifetimes, long sinceNanos) {
    List<Holding> holdings = new ArrayList<>();
    lifetimes.forEach(lifetime -> collect(lifetime, holdings));
    holdings.sort(Comparator.comparingInt(Holding::slot).thenComparingLong(Holding::from));
    List<String> violations = new ArrayList<>();
    for (int i = 1; i < holdings.size(); i++) {
      Holding last = holdings.get(i - 1);
      Holding next = holdings.get(i);
      if (last.slot == next.slot && next.from > sinceNanos && next.from < last.until) {
        violations.add(
            "%s was activated for slot %d before onPassive of %s had returned"
                .formatted(next.member, next.slot, last.member));
      }
    }
    return violations;
  }

  private static void collect(ProcessLifetime lifetime, List<Holding> holdings) {
    Map<Integer, Long> since = new HashMap<>();
    for (AgentEvent event : lifetime.events()) {
      if (event.kind() == Kind.ACTIVATING) {
        since.put(event.slot(), event.nanos());
      } else if (event.kind() == Kind.PASSIVE) {
        Long from = since.remove(event.slot());
        if (from != null) {
          holdings.add(new Holding(lifetime.member(), event.slot(), from, event.nanos()));
        }
      }
    }
    since.forEach((slot, from) ->
        holdings.add(new Holding(lifetime.member(), slot, from, lifetime.endNanos())));
  }
}
