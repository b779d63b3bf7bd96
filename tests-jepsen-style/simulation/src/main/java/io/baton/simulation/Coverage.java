package io.baton.simulation;

import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.fault.Fault;
import java.util.Arrays;
import java.util.Formatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts how many runs had each feature, and how often each fault, coverage case, failover rule and
 * type of event occurred.
 */
public final class Coverage {
  private final Map<Enum<?>, Long> counts = new HashMap<>();

  void recordFeature(Feature feature) {
    increment(feature);
  }

  void recordCase(CoverageCase coverageCase) {
    increment(coverageCase);
  }

  void recordEvent(HistoryEvent.Type type) {
    increment(type);
  }

  /** Records that a failover rule decided an outcome. */
  public void recordRule(FailoverRule rule) {
    increment(rule);
  }

  public void recordFault(Fault.Kind kind) {
    increment(kind);
  }

  private void increment(Enum<?> key) {
    counts.merge(key, 1L, Long::sum);
  }

  void add(Coverage other) {
    other.counts.forEach((key, count) -> counts.merge(key, count, Long::sum));
  }

  long count(Enum<?> key) {
    return counts.getOrDefault(key, 0L);
  }

  /** Returns the total number of injected faults. */
  long faults() {
    return Arrays.stream(Fault.Kind.values()).mapToLong(this::count).sum();
  }

  /** Returns the failover rules that never decided an outcome, except for the retired ones. */
  List<FailoverRule> missingRules() {
    return missing(currentRules());
  }

  List<HistoryEvent.Type> missingEvents() {
    return missing(List.of(HistoryEvent.Type.values()));
  }

  <E extends Enum<E>> List<E> missing(List<E> keys) {
    return keys.stream().filter(each -> count(each) == 0).toList();
  }

  private static List<FailoverRule> currentRules() {
    return Arrays.stream(FailoverRule.values()).filter(each -> !each.isRetired()).toList();
  }

  /**
   * Lists all counts, with the coverage cases grouped by invariant, and then names the rules and
   * events that never occurred.
   */
  @Override
  public String toString() {
    try (Formatter text = new Formatter()) {
      text.format("runs with each feature%n");
      for (Feature each : Feature.values()) {
        text.format("%9d  %s%n", count(each), each.keyword());
      }
      text.format("faults%n");
      for (Fault.Kind kind : Fault.Kind.values()) {
        text.format("%9d  %s%n", count(kind), kind.keyword());
      }
      String invariant = "";
      for (CoverageCase each : CoverageCase.values()) {
        if (!each.invariant().equals(invariant)) {
          invariant = each.invariant();
          text.format("%s%n", invariant);
        }
        text.format("%9d  %s%n", count(each), each);
      }
      text.format("failover rules%n");
      for (FailoverRule rule : currentRules()) {
        text.format("%9d  %s%n", count(rule), rule);
      }
      text.format("events%n");
      for (HistoryEvent.Type type : HistoryEvent.Type.values()) {
        text.format("%9d  %s%n", count(type), type);
      }
      text.format("failover rules that never occurred: %s%n", names(missingRules()));
      text.format("events that never occurred: %s%n", names(missingEvents()));
      return text.toString();
    }
  }

  private static String names(List<? extends Enum<?>> keys) {
    return keys.isEmpty()
        ? "none"
        : keys.stream().map(Enum::name).collect(Collectors.joining(", "));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Coverage coverage && counts.equals(coverage.counts);
  }

  @Override
  public int hashCode() {
    return counts.hashCode();
  }
}
