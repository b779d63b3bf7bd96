package io.baton.cli.doctor;

import io.baton.cli.text.Display;
import io.baton.cli.text.Table;
import io.baton.operator.internal.EnumNames;
import java.util.Comparator;
import java.util.List;

/**
 * Formats an assessment as text: the measurements, followed by the findings with the most severe
 * first.
 */
public final class AssessmentText {
  private AssessmentText() {}

  /** Returns the report. Its first line is a summary. */
  public static String render(Assessment assessment, Display display) {
    List<Finding> findings =
        assessment.subjects().stream()
            .flatMap(subject -> subject.findings().stream())
            .sorted(Comparator.comparing(Finding::severity).reversed())
            .toList();
    StringBuilder text = new StringBuilder(display.paint(assessment.health().name())).append(": ");
    if (!assessment.cluster().isEmpty()) {
      text.append("cluster ").append(EnumNames.printable(assessment.cluster())).append(", ");
    }
    text.append(
        findings.isEmpty() ? "no findings" : MeasurementFormat.count(findings.size(), "finding"));
    text.append("\n\n")
        .append(
            new Table<CheckReport>()
                .text("SUBJECT", CheckReport::name)
                .text("RESULT", CheckReport::result)
                .message("MEASURED", CheckReport::measured)
                .render(assessment.subjects(), display));
    for (Finding finding : findings) {
      text.append("\n\n").append(display.paint(finding.severity().name())).append(": ");
      text.append(EnumNames.printable(finding.text()));
      text.append("\n  Try: ").append(EnumNames.printable(finding.advice()));
    }
    return text.toString();
  }
}
