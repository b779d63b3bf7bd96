package io.baton.cli.doctor;

import io.baton.cli.text.Display;
import io.baton.cli.text.Table;
import io.baton.operator.internal.Words;
import java.util.Comparator;
import java.util.List;

/** An assessment for people: what was measured, and then what to do, the worst first. */
public final class AssessmentText {
  private AssessmentText() {}

  /** The first line says it all. */
  public static String render(Assessment assessment, Display display) {
    List<Finding> findings =
        assessment.subjects().stream()
            .flatMap(subject -> subject.findings().stream())
            .sorted(Comparator.comparing(Finding::severity).reversed())
            .toList();
    StringBuilder text = new StringBuilder(display.paint(assessment.health().name())).append(": ");
    if (!assessment.cluster().isEmpty()) {
      text.append("cluster ").append(Words.printable(assessment.cluster())).append(", ");
    }
    text.append(findings.isEmpty() ? "no findings" : Figures.count(findings.size(), "finding"));
    text.append("\n\n")
        .append(
            new Table<Subject>()
                .text("SUBJECT", Subject::name)
                .text("RESULT", Subject::result)
                .message("MEASURED", Subject::measured)
                .render(assessment.subjects(), display));
    for (Finding finding : findings) {
      text.append("\n\n").append(display.paint(finding.severity().name())).append(": ");
      text.append(Words.printable(finding.text()));
      text.append("\n  Try: ").append(Words.printable(finding.advice()));
    }
    return text.toString();
  }
}
