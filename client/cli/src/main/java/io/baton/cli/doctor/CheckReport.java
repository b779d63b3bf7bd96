package io.baton.cli.doctor;

import java.util.Comparator;
import java.util.List;

/**
 * One thing that was looked at.
 *
 * @param measured the figures, good or bad; empty: there were none to be had
 */
public record CheckReport(String name, String measured, List<Finding> findings) {
  public CheckReport {
    findings = List.copyOf(findings);
  }

  /** Its worst finding's severity, OK, or SKIPPED. */
  public String result() {
    return findings.stream()
        .map(Finding::severity)
        .max(Comparator.naturalOrder())
        .map(Finding.Severity::name)
        .orElse(measured.isEmpty() ? "SKIPPED" : "OK");
  }
}
