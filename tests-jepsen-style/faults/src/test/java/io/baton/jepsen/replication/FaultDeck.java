package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Deals faults in shuffled passes, so that each takes effect once before any is repeated. A command
 * that was refused returns to the deck. {@code -Dfaults=KILL_NODE,...} selects some faults.
 */
final class FaultDeck {
  private static final int MAX_REFUSALS_IN_A_ROW = 5;

  private final List<RandomFault> all;
  private final Random random;
  private final List<RandomFault> remaining = new ArrayList<>();
  private final Map<RandomFault, Integer> effective = new HashMap<>();
  private final Map<RandomFault, Integer> refused = new HashMap<>();
  private final Map<RandomFault, Integer> refusedInARow = new HashMap<>();

  FaultDeck(List<RandomFault> faults, Random random) {
    List<String> known = faults.stream().map(RandomFault::name).toList();
    List<String> chosen =
        List.of(System.getProperty("faults", String.join(",", known)).split(",", -1));
    assertThat(chosen).as("-Dfaults").isSubsetOf(known);
    this.all = faults.stream().filter(fault -> chosen.contains(fault.name())).toList();
    this.random = random;
  }

  /** Draws the first fault of a round. */
  RandomFault drawFirst() {
    if (remaining.isEmpty()) {
      remaining.addAll(all);
      Collections.shuffle(remaining, random);
    }
    return remaining.remove(0);
  }

  /** Draws a further fault. One that was refused waits for a healthy cluster. */
  Optional<RandomFault> draw(Predicate<RandomFault> allowed) {
    Optional<RandomFault> next =
        remaining.stream().filter(allowed).filter(f -> !refusedInARow.containsKey(f)).findFirst();
    next.ifPresent(remaining::remove);
    return next;
  }

  void record(RandomFault fault, boolean tookEffect) {
    if (tookEffect) {
      effective.merge(fault, 1, Integer::sum);
      refusedInARow.remove(fault);
    } else {
      refused.merge(fault, 1, Integer::sum);
      remaining.add(fault);
      assertThat(refusedInARow.merge(fault, 1, Integer::sum))
          .as("attempts of " + fault + " without an effect")
          .isLessThan(MAX_REFUSALS_IN_A_ROW);
    }
  }

  boolean allTookEffect() {
    return effective.size() == all.size();
  }

  /** Returns one line for each fault, with its counts. */
  String summary() {
    return all.stream()
        .map(fault ->
            "%4d %s%s"
                .formatted(
                    effective.getOrDefault(fault, 0),
                    fault,
                    refused.containsKey(fault)
                        ? ", and " + refused.get(fault) + " without an effect"
                        : ""))
        .collect(Collectors.joining("\n"));
  }
}
