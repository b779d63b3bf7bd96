package io.baton.simulation;

import io.baton.coordinator.state.model.FailoverRule;
import io.baton.simulation.fault.Fault;
import java.util.EnumMap;
import java.util.Formatter;
import java.util.Objects;

/**
 * Counts how often each fault was injected, each coverage case occurred, and each failover rule
 * decided an outcome.
 */
public final class Coverage {
  private final EnumMap<CoverageCase, Long> cases = new EnumMap<>(CoverageCase.class);
  private final EnumMap<FailoverRule, Long> rules = new EnumMap<>(FailoverRule.class);
  private final EnumMap<Fault.Kind, Long> faults = new EnumMap<>(Fault.Kind.class);

  void recordCase(CoverageCase coverageCase) {
    cases.merge(coverageCase, 1L, Long::sum);
  }

  /** Records that a failover rule decided an outcome. */
  public void recordRule(FailoverRule rule) {
    rules.merge(rule, 1L, Long::sum);
  }

  public void recordFault(Fault.Kind kind) {
    faults.merge(kind, 1L, Long::sum);
  }

  void add(Coverage other) {
    other.cases.forEach((coverageCase, count) -> cases.merge(coverageCase, count, Long::sum));
    other.rules.forEach((rule, count) -> rules.merge(rule, count, Long::sum));
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
  }

  long count(CoverageCase coverageCase) {
    return cases.getOrDefault(coverageCase, 0L);
  }

  long count(FailoverRule rule) {
    return rules.getOrDefault(rule, 0L);
  }

  private long count(Fault.Kind kind) {
    return faults.getOrDefault(kind, 0L);
  }

  /** Returns the total number of injected faults. */
  long faults() {
    return faults.values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Lists the faults, and then the coverage cases grouped by invariant. Entries that never occurred
   * are listed with a count of 0.
   */
  @Override
  public String toString() {
    try (Formatter text = new Formatter()) {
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
      if (!rules.isEmpty()) {
        text.format("failover rules%n");
        for (FailoverRule rule : FailoverRule.values()) {
          text.format("%9d  %s%n", count(rule), rule);
        }
      }
      return text.toString();
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Coverage coverage
        && cases.equals(coverage.cases)
        && rules.equals(coverage.rules)
        && faults.equals(coverage.faults);
  }

  @Override
  public int hashCode() {
    return Objects.hash(cases, rules, faults);
  }
}
