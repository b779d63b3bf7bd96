package io.baton.cli.rebalance;

import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The moves that even out the loads of the members or of the hosts. A load is the number of leases
 * that are held under a member ID, or on a host, in all active-passive and n-active groups.
 */
public final class RebalancePlan {

  private final NavigableMap<String, MoveRules> groups;
  private final Set<String> names;
  private final LoadUnit by;
  private final NavigableMap<String, String> skipped = new TreeMap<>();
  private final List<Move> moves;

  private RebalancePlan(NavigableMap<String, MoveRules> groups, Set<String> names, LoadUnit by) {
    this.groups = groups;
    this.names = names;
    this.by = by;
    List<MoveRules> movable = new ArrayList<>();
    for (MoveRules group : selected()) {
      String reason = group.skipReason(by);
      if (reason == null) {
        movable.add(group);
      } else {
        skipped.put(group.name(), reason);
      }
    }
    this.moves = RebalancePlanner.plan(movable, by, loadsAfter(by, List.of()));
  }

  /** Plans the moves in the named groups, or in all groups if none is named. */
  public static RebalancePlan of(GetStatusResponse status, Set<String> names, LoadUnit by) {
    return new RebalancePlan(MoveRules.of(status), names, by);
  }

  /** Returns the moves in the order of execution. */
  public List<Move> moves() {
    return moves;
  }

  LoadUnit by() {
    return by;
  }

  /** Returns the reason for each selected group whose leases may not move. */
  NavigableMap<String, String> skipped() {
    return skipped;
  }

  /** Returns whether this plan is empty, although counting by host would move leases. */
  boolean leavesHostsUneven() {
    return moves.isEmpty()
        && by != LoadUnit.host
        && !new RebalancePlan(groups, names, LoadUnit.host).moves.isEmpty();
  }

  /** Returns the host of a move's target, or else the target's ID. */
  public String destination(Move move) {
    String host = unit(LoadUnit.host, move, move.to());
    return host.isEmpty() ? move.to() : host;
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

  /** Returns the loads of the selected groups' members or hosts after the given moves. */
  NavigableMap<String, Integer> loadsAfter(LoadUnit unit, List<Move> done) {
    NavigableMap<String, Integer> loads = new TreeMap<>();
    selected().forEach(group -> group.members().forEach(id -> loads.put(group.unit(unit, id), 0)));
    loads.remove("");
    for (MoveRules group : groups.values()) {
      if (group.hasMovableRoles()) {
        for (String holder : group.holders().keySet()) {
          loads.computeIfPresent(group.unit(unit, holder), (name, load) -> load + 1);
        }
      }
    }
    for (Move move : done) {
      loads.merge(unit(unit, move, move.from()), -1, Integer::sum);
      loads.merge(unit(unit, move, move.to()), 1, Integer::sum);
    }
    return loads;
  }

  private String unit(LoadUnit unit, Move move, String member) {
    return Objects.requireNonNull(groups.get(move.group())).unit(unit, member);
  }

  private List<MoveRules> selected() {
    return groups.values().stream()
        .filter(group -> names.isEmpty() ? group.hasMovableRoles() : names.contains(group.name()))
        .toList();
  }
}
