package io.baton.simulation;

import io.baton.simulation.invariant.Violation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects the failed runs of many seeds by their cause, which is an invariant or the place of a
 * crash. For each cause, it keeps the run that fails soonest, because that is the easiest to debug.
 */
final class SeedFailures {
  private final Map<String, Failures> byCause = new TreeMap<>();

  /** The number of runs that failed for one cause, and the failure that occurred soonest. */
  private record Failures(long count, long atNanos, RuntimeException soonest) {
    Failures plus(Failures other) {
      Failures first = other.atNanos < atNanos ? other : this;
      return new Failures(count + other.count, first.atNanos, first.soonest);
    }
  }

  void add(Violation violation) {
    add(violation.invariant(), violation.atNanos(), violation);
  }

  void add(SimulationFailure crash) {
    add(crash.origin(), crash.atNanos(), crash);
  }

  private void add(String cause, long atNanos, RuntimeException failure) {
    byCause.merge(cause, new Failures(1, atNanos, failure), Failures::plus);
  }

  long count() {
    return byCause.values().stream().mapToLong(Failures::count).sum();
  }

  /** Returns the soonest crash of each origin. */
  List<RuntimeException> crashes() {
    return byCause.values().stream()
        .map(Failures::soonest)
        .filter(SimulationFailure.class::isInstance)
        .toList();
  }

  /** Lists the causes, the most frequent first, each with the command that reproduces it. */
  @Override
  public String toString() {
    return byCause.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -each.getValue().count))
        .map(each ->
            "%s: %d failed, the soonest:%n%s%n"
                .formatted(
                    each.getKey(), each.getValue().count, each.getValue().soonest.getMessage()))
        .collect(Collectors.joining());
  }
}
