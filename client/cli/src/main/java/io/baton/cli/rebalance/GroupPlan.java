package io.baton.cli.rebalance;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of moves in one group, each of which is allowed after those before it. Immutable.
 *
 * @param initial the slot of each holder before the moves
 * @param holders the slot of each holder after the moves
 */
record GroupPlan(
    MoveRules rules,
    NavigableMap<String, Integer> initial,
    List<Move> moves,
    NavigableMap<String, Integer> holders) {
  private record Step(String from, String to) {}

  static GroupPlan empty(MoveRules rules, NavigableMap<String, Integer> holders) {
    return new GroupPlan(rules, holders, List.of(), holders);
  }

  /**
   * Returns a plan after which {@code to} holds a lease instead of {@code from}, or null if the
   * group does not allow that. If possible, it changes or cancels earlier moves instead of adding
   * one.
   */
  @Nullable GroupPlan shift(String from, String to) {
    if (!holders.containsKey(from) || holders.containsKey(to)) {
      return null;
    }
    List<Step> steps = new ArrayList<>();
    moves.forEach(move -> steps.add(new Step(move.from(), move.to())));
    Step added = new Step(from, to);
    GroupPlan merged = replay(merge(steps, added));
    steps.add(added);
    return merged != null ? merged : replay(steps);
  }

  /** Adds a step, and joins it with the steps that end at its source or begin at its target. */
  private static List<Step> merge(List<Step> steps, Step added) {
    List<Step> merged = new ArrayList<>();
    Step joined = added;
    for (Step step : steps) {
      if (step.to().equals(joined.from())) {
        joined = new Step(step.from(), joined.to());
      } else if (step.from().equals(joined.to())) {
        joined = new Step(joined.from(), step.to());
      } else {
        merged.add(step);
      }
    }
    if (!joined.from().equals(joined.to())) {
      merged.add(joined);
    }
    return merged;
  }

  private @Nullable GroupPlan replay(List<Step> steps) {
    NavigableMap<String, Integer> current = new TreeMap<>(initial);
    List<Move> replayed = new ArrayList<>();
    for (Step step : steps) {
      if (!rules.allows(current.keySet(), step.from(), step.to())) {
        return null;
      }
      int slot = Objects.requireNonNull(current.remove(step.from()));
      current.put(step.to(), slot);
      replayed.add(new Move(rules.name(), slot, step.from(), step.to()));
    }
    return new GroupPlan(rules, initial, replayed, current);
  }
}
