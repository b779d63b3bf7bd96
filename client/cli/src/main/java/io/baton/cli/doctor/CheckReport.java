package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one doctor check.
 *
 * @param measured a summary of the measurements, or an empty string if nothing could be measured
 */
public record CheckReport(Area area, String measured, List<Problem> findings) {
  public CheckReport {
    findings = List.copyOf(findings);
  }

  /**
   * Returns the highest severity of the findings. Without findings, returns {@code OK}, or {@code
   * SKIPPED} if nothing was measured.
   */
  public String result() {
    return Problems.worst(findings)
        .map(Severity::name)
        .orElse(measured.isEmpty() ? "SKIPPED" : "OK");
  }

  public String name() {
    return area.label();
  }

  /** Adds the problems of this area, except for those that the check has measured itself. */
  CheckReport with(List<Problem> published) {
    Set<Problem.Key> known = findings.stream().map(Problem::key).collect(Collectors.toSet());
    Stream<Problem> others =
        published.stream()
            .filter(each -> each.code().area() == area && !known.contains(each.key()));
    return new CheckReport(area, measured, Stream.concat(findings.stream(), others).toList());
  }
}
