package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.SlotRangeFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the owner of each slot from the events that the members reported. All methods are pure.
 */
final class ShardMap {
  /**
   * One process of a member.
   *
   * @param endNanos the time at which it was killed, or {@code Long.MAX_VALUE} if it is running
   */
  record Run(String member, List<AgentEvent> events, long endNanos) {}

  /** The period in which a process served a slot. */
  private record Ownership(String member, int slot, long from, long until) {}

  private ShardMap() {}

  /** Returns the owner of each slot that a running process currently serves. */
  static Map<Integer, Owner> owners(List<Run> runs) {
    Map<Integer, Owner> owners = new TreeMap<>();
    for (Ownership term : ownerships(runs)) {
      if (term.until == Long.MAX_VALUE) {
        owners.put(term.slot, new Owner(term.member, term.from));
      }
    }
    return owners;
  }

  /** The member that serves a slot, and the time at which it started to. */
  record Owner(String member, long sinceNanos) {}

  /** Returns the number of slots that each member serves. */
  static Map<String, Integer> counts(Map<Integer, Owner> owners) {
    Map<String, Integer> counts = new HashMap<>();
    owners.values().forEach(owner -> counts.merge(owner.member(), 1, Integer::sum));
    return counts;
  }

  /** Returns the largest difference between a member's slot count and its weighted share. */
  static double imbalance(Map<Integer, Owner> owners, Map<String, Integer> weights) {
    double total = weights.values().stream().mapToInt(Integer::intValue).sum();
    Map<String, Integer> counts = counts(owners);
    double worst = 0;
    for (Map.Entry<String, Integer> each : weights.entrySet()) {
      double share = owners.size() * each.getValue() / total;
      worst = Math.max(worst, Math.abs(counts.getOrDefault(each.getKey(), 0) - share));
    }
    return worst;
  }

  /** Returns the slots whose owner has changed. */
  static Set<Integer> moved(Map<Integer, Owner> before, Map<Integer, Owner> now) {
    Set<Integer> moved = new HashSet<>();
    before.forEach(
        (slot, owner) -> {
          Owner present = now.get(slot);
          if (present == null || !present.member().equals(owner.member())) {
            moved.add(slot);
          }
        });
    return moved;
  }

  /** Returns a description of each period in which two processes served the same slot. */
  static List<String> overlaps(List<Run> runs) {
    List<Ownership> ownerships = new ArrayList<>(ownerships(runs));
    ownerships.sort(Comparator.comparingInt(Ownership::slot).thenComparingLong(Ownership::from));
    List<String> overlaps = new ArrayList<>();
    for (int i = 1; i < ownerships.size(); i++) {
      Ownership previous = ownerships.get(i - 1);
      Ownership next = ownerships.get(i);
      if (previous.slot == next.slot && next.from < previous.until) {
        overlaps.add(
            "slot %d was served by %s and %s for %.1f ms"
                .formatted(
                    previous.slot,
                    previous.member,
                    next.member,
                    (Math.min(previous.until, next.until) - next.from) / 1e6));
      }
    }
    return overlaps;
  }

  private static List<Ownership> ownerships(List<Run> runs) {
    List<Ownership> ownerships = new ArrayList<>();
    for (Run run : runs) {
      Map<Integer, Long> since = new TreeMap<>();
      for (AgentEvent event : run.events) {
        for (int slot : SlotRangeFormat.parse(event.detail("slots"))) {
          if (event.kind() == Kind.ASSIGNED) {
            since.put(slot, event.nanos());
          } else {
            Long from = since.remove(slot);
            ownerships.add(new Ownership(run.member, slot, from == null ? 0 : from, event.nanos()));
          }
        }
      }
      since.forEach(
          (slot, from) -> ownerships.add(new Ownership(run.member, slot, from, run.endNanos)));
    }
    return ownerships;
  }
}
