package io.baton.cli.doctor;

import io.baton.cli.text.Display;
import io.baton.cli.text.Table;
import io.baton.health.TimeText;
import io.baton.health.problem.Problem;
import io.baton.operator.internal.EnumNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats an assessment as text: the measurements, followed by the findings with the most severe
 * first.
 */
public final class AssessmentText {
  /** One cause can affect thousands of groups. */
  private static final int MAX_PER_CODE = 5;

  private AssessmentText() {}

  /** Returns the report. Its first line is a summary. */
  public static String render(Assessment assessment, Display display) {
    List<Problem> findings =
        assessment.findings().stream()
            .sorted(Comparator.comparing(Problem::severity).reversed())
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
                .text("REASON", AssessmentText::reason)
                .omitIfEmpty()
                .message("MEASURED", CheckReport::measured)
                .render(assessment.subjects(), display));
    findings.stream()
        .collect(Collectors.groupingBy(Problem::code, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(sameCode -> append(sameCode, text, display));
    return text.toString();
  }

  /** Returns the code of a subject's most severe finding. Its text follows the table. */
  private static String reason(CheckReport subject) {
    long others = subject.findings().stream().map(Problem::code).distinct().count() - 1;
    return subject.findings().stream()
        .max(Comparator.comparing(Problem::severity))
        .map(worst -> worst.code().id() + (others == 0 ? "" : " +" + others))
        .orElse("");
  }

  private static void append(List<Problem> sameCode, StringBuilder text, Display display) {
    for (Problem finding : sameCode.subList(0, Math.min(MAX_PER_CODE, sameCode.size()))) {
      text.append("\n\n").append(display.paint(finding.severity().name())).append(": ");
      text.append(EnumNames.printable(finding.text()));
      text.append("\n  Try: ").append(EnumNames.printable(finding.remedy().text()));
      text.append("\n  Code: ").append(finding.code().id());
      if (finding.sinceMillis() != 0) {
        text.append(", since ").append(TimeText.instant(finding.sinceMillis()));
      }
    }
    if (sameCode.size() > MAX_PER_CODE) {
      text.append("\n\n")
          .append(MeasurementFormat.count(sameCode.size() - MAX_PER_CODE, "more finding"))
          .append(" with this code; -o yaml lists all.");
    }
  }
}
