package io.baton.simulation.invariant;

import java.util.EnumMap;
import java.util.Map;

/** Counts the known violations of one run or of several, and keeps the first of each kind. */
public final class KnownViolations {
  private final Map<KnownViolation, Finding> findings = new EnumMap<>(KnownViolation.class);

  /** How often a violation occurred, and its first occurrence in the lowest seed. */
  public record Finding(long count, long firstSeed, String description) {
    private Finding plus(Finding other) {
      Finding first = other.firstSeed < firstSeed ? other : this;
      return new Finding(count + other.count, first.firstSeed, first.description);
    }
  }

  void record(KnownViolation violation, long seed, String description) {
    findings.merge(violation, new Finding(1, seed, description), Finding::plus);
  }

  public void add(KnownViolations other) {
    other.findings.forEach((kind, finding) -> findings.merge(kind, finding, Finding::plus));
  }

  public Map<KnownViolation, Finding> findings() {
    return Map.copyOf(findings);
  }

  /** Returns the verdict on runs that have not failed. It names each known violation. */
  public String verdict() {
    StringBuilder text = new StringBuilder("no invariant violated");
    text.append(findings.isEmpty() ? "" : ", except for these known violations:");
    findings.forEach(
        (kind, finding) ->
            text.append(
                "%n%9d  %s, first in seed %d: %s"
                    .formatted(finding.count, kind, finding.firstSeed, finding.description)));
    return text.toString();
  }
}
