package io.baton.cli.rebalance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds moves that minimize the sum of the squared loads, and then the number of moves.
 *
 * <p>A busy and an idle member may share no group, so the planner looks for chains: a gives a lease
 * to b, and b gives another to c. It applies the cheapest chain until none improves the plan, as in
 * the successive shortest path algorithm for minimum-cost flows. The result is optimal for groups
 * with one slot. With several slots, the moves of a group depend on each other, and the result may
 * be a local optimum.
 *
 * <p>If the leases are counted by host, hosts take the place of the members in the chains.
 */
final class RebalancePlanner {
  /**
   * A transfer of one lease from the member {@code source} to {@code target}, which count as {@code
   * from} and {@code to}. It adds {@code cost} moves to the plan, which can be negative.
   */
  private record Shift(int group, String source, String target, String from, String to, int cost) {}

  private record Chain(String from, String to, List<Shift> shifts, int cost) {
    Chain then(Shift shift) {
      return new Chain(
          from,
          shift.to(),
          Stream.concat(shifts.stream(), Stream.of(shift)).toList(),
          cost + shift.cost());
    }

    boolean passes(String member) {
      return shifts.stream().anyMatch(shift -> shift.from().equals(member));
    }
  }

  private final LoadUnit by;
  private final NavigableMap<String, Integer> loads;
  private final List<GroupPlan> plans = new ArrayList<>();
  private final NavigableMap<Integer, List<Shift>> shiftsByGroup = new TreeMap<>();

  private RebalancePlanner(List<MoveRules> groups, LoadUnit by, Map<String, Integer> loads) {
    this.by = by;
    this.loads = new TreeMap<>(loads);
    groups.forEach(rules -> plans.add(GroupPlan.empty(rules, rules.holders())));
  }

  /**
   * Returns the moves in the order of execution.
   *
   * @param loads the number of leases of each member or host, including those that cannot move
   */
  static List<Move> plan(List<MoveRules> groups, LoadUnit by, Map<String, Integer> loads) {
    RebalancePlanner planner = new RebalancePlanner(groups, by, loads);
    List<Move> moves = new ArrayList<>();
    // The last pass is what a second run would do, so a second run moves nothing.
    for (List<Move> pass = planner.pass(); !pass.isEmpty(); pass = planner.pass()) {
      moves.addAll(pass);
    }
    return moves;
  }

  private List<Move> pass() {
    for (int group = 0; group < plans.size(); group++) {
      setPlan(group, GroupPlan.empty(plans.get(group).rules(), plans.get(group).holders()));
    }
    while (improve()) {
      // Each improvement makes the loads more even or the plan shorter, so the loop ends.
    }
    return plans.stream().flatMap(plan -> plan.moves().stream()).toList();
  }

  private void setPlan(int group, GroupPlan plan) {
    List<Shift> shifts = new ArrayList<>();
    for (String source : plan.holders().keySet()) {
      String from = plan.rules().unit(by, source);
      for (String target : plan.rules().members()) {
        String to = plan.rules().unit(by, target);
        GroupPlan next = to.isEmpty() || to.equals(from) ? null : plan.shift(source, target);
        if (next != null) {
          int cost = next.moves().size() - plan.moves().size();
          shifts.add(new Shift(group, source, target, from, to, cost));
        }
      }
    }
    plans.set(group, plan);
    shiftsByGroup.put(group, shifts);
  }

  /** Applies one chain, from the busiest member that has one. Returns false if there is none. */
  private boolean improve() {
    Collection<Shift> shifts = cheapestShifts();
    for (int load : new TreeSet<>(loads.values()).descendingSet()) {
      for (Chain chain : cheapestChains(load, shifts)) {
        if (improves(chain, chain.cost()) && tryApply(chain)) {
          return true;
        }
      }
    }
    return false;
  }

  private Collection<Shift> cheapestShifts() {
    Map<List<String>, Shift> cheapest = new LinkedHashMap<>();
    for (List<Shift> shifts : shiftsByGroup.values()) {
      for (Shift shift : shifts) {
        cheapest.merge(
            List.of(shift.from(), shift.to()), shift, (a, b) -> b.cost() < a.cost() ? b : a);
      }
    }
    return cheapest.values();
  }

  /** Runs Bellman-Ford from all members with the given load. Chains to idle members come first. */
  private List<Chain> cheapestChains(int load, Collection<Shift> shifts) {
    Map<String, Chain> best = new TreeMap<>();
    loads.keySet().stream()
        .filter(member -> load(member) == load)
        .forEach(member -> best.put(member, new Chain(member, member, List.of(), 0)));
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Shift shift : shifts) {
        Chain head = best.get(shift.from());
        Chain known = best.get(shift.to());
        if (head != null
            && (known == null || head.cost() + shift.cost() < known.cost())
            && !head.passes(shift.to())) {
          best.put(shift.to(), head.then(shift));
          changed = true;
        }
      }
    }
    return best.values().stream()
        .sorted(
            Comparator.<Chain>comparingInt(chain -> load(chain.to())).thenComparingInt(Chain::cost))
        .toList();
  }

  private boolean improves(Chain chain, int cost) {
    int difference = load(chain.from()) - load(chain.to());
    return difference > 1 || (difference == 1 && cost < 0);
  }

  /** Applies a chain, unless two of its shifts belong to one group and conflict. */
  private boolean tryApply(Chain chain) {
    Map<Integer, GroupPlan> changed = new TreeMap<>();
    int cost = 0;
    for (Shift shift : chain.shifts()) {
      GroupPlan before = changed.getOrDefault(shift.group(), plans.get(shift.group()));
      GroupPlan after = before.shift(shift.source(), shift.target());
      if (after == null) {
        return false;
      }
      cost += after.moves().size() - before.moves().size();
      changed.put(shift.group(), after);
    }
    if (!improves(chain, cost)) {
      return false;
    }
    changed.forEach(this::setPlan);
    loads.merge(chain.from(), -1, Integer::sum);
    loads.merge(chain.to(), 1, Integer::sum);
    return true;
  }

  private int load(String member) {
    return loads.getOrDefault(member, 0);
  }
}
