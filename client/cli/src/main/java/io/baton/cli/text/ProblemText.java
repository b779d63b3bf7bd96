package io.baton.cli.text;

import io.baton.health.TimeText;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Severity;
import io.baton.operator.internal.EnumNames;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats the list of problems at the end of {@code baton status}, {@code top} and {@code explain}.
 */
public final class ProblemText {

  /** The age from which a problem's duration is shown. */
  private static final long MIN_AGE_MILLIS = 60_000;

  private ProblemText() {}

  /** Returns the problems and then the notes, with a trailing line break. */
  public static String of(List<Problem> all, long nowMillis) {
    Map<Boolean, List<Problem>> isNote =
        all.stream().collect(Collectors.partitioningBy(each -> each.severity() == Severity.NOTE));
    List<Problem> problems = isNote.getOrDefault(false, List.of());
    List<Problem> notes = isNote.getOrDefault(true, List.of());
    return (problems.isEmpty() ? "No problems.\n" : section("problem", problems, nowMillis))
        + (notes.isEmpty() ? "" : section("note", notes, nowMillis));
  }

  private static String section(String noun, List<Problem> problems, long nowMillis) {
    StringBuilder text =
        new StringBuilder(problems.size() + " " + noun + (problems.size() == 1 ? ":\n" : "s:\n"));
    for (Problem problem : problems) {
      long age = problem.sinceMillis() == 0 ? 0 : nowMillis - problem.sinceMillis();
      text.append(age < MIN_AGE_MILLIS ? "  " : "  [for " + TimeText.span(age) + "] ")
          .append(EnumNames.printable(problem.line()))
          .append('\n');
    }
    return text.toString();
  }
}
