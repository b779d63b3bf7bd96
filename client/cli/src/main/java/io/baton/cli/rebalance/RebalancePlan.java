package io.baton.cli.rebalance;

import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The moves that even out the members' loads. A member's load is the number of leases that are held
 * under its ID in all active-passive and n-active groups.
 *
 * @param moves the moves in the order of execution
 * @param loads the load of each member of the selected groups, before the moves
 * @param skipped the reason for each selected group whose leases may not move
 */
public record RebalancePlan(
    List<Move> moves, NavigableMap<String, Integer> loads, NavigableMap<String, String> skipped) {
  /** Plans the moves in the named groups, or in all groups if none is named. */
  public static RebalancePlan of(GetStatusResponse status, Set<String> names) {
    Collection<MoveRules> groups = MoveRules.of(status).values();
    List<MoveRules> movable = new ArrayList<>();
    NavigableMap<String, Integer> loads = new TreeMap<>();
    NavigableMap<String, String> skipped = new TreeMap<>();
    for (MoveRules group : groups) {
      if (names.isEmpty() ? group.hasMovableRoles() : names.contains(group.name())) {
        group.members().forEach(member -> loads.put(member, 0));
        String reason = group.skipReason();
        if (reason == null) {
          movable.add(group);
        } else {
          skipped.put(group.name(), reason);
        }
      }
    }
    groups.stream()
        .filter(MoveRules::hasMovableRoles)
        .flatMap(group -> group.holders().keySet().stream())
        .forEach(holder -> loads.computeIfPresent(holder, (id, load) -> load + 1));
    return new RebalancePlan(RebalancePlanner.plan(movable, loads), loads, skipped);
  }

  /** Returns why a move is not allowed in the given state, or empty if it is. */
  public static Optional<String> obstacle(GetStatusResponse status, Move move) {
    MoveRules group = MoveRules.of(status).get(move.group());
    if (group == null) {
      return Optional.of("the group was deleted");
    }
    String reason = group.skipReason();
    if (reason != null) {
      return Optional.of(reason);
    }
    if (!Objects.equals(group.holders().get(move.from()), move.slot())) {
      return Optional.of(move.from() + " no longer holds the lease");
    }
    return group.allows(group.holders().keySet(), move.from(), move.to())
        ? Optional.empty()
        : Optional.of(move.to() + " no longer qualifies");
  }

  /** Returns the loads after the first {@code count} moves. */
  NavigableMap<String, Integer> loadsAfter(int count) {
    NavigableMap<String, Integer> after = new TreeMap<>(loads);
    for (Move move : moves.subList(0, count)) {
      after.merge(move.from(), -1, Integer::sum);
      after.merge(move.to(), 1, Integer::sum);
    }
    return after;
  }
}
