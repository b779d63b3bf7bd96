package io.baton.cli.doctor;

import java.util.Comparator;
import java.util.List;

/**
 * The result of one doctor check.
 *
 * @param measured a summary of the measurements, or an empty string if nothing could be measured
 */
public record CheckReport(String name, String measured, List<Finding> findings) {
  public CheckReport {
    findings = List.copyOf(findings);
  }

  /**
   * Returns the highest severity of the findings. Without findings, returns {@code OK}, or {@code
   * SKIPPED} if nothing was measured.
   */
  public String result() {
    return findings.stream()
        .map(Finding::severity)
        .max(Comparator.naturalOrder())
        .map(Finding.Severity::name)
        .orElse(measured.isEmpty() ? "SKIPPED" : "OK");
  }
}
