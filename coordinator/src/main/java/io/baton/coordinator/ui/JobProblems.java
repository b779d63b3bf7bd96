package io.baton.coordinator.ui;

import io.baton.health.JobHealth;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Describes a group's overdue, failed and interrupted jobs for the status page, in one line for
 * each of the three. Performs no I/O.
 */
final class JobProblems {
  private record Kind(String label, Predicate<JobRecord> applies) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("overdue", JobHealth::isOverdue),
          new Kind("failed", job -> job.getOutcome() == JobOutcome.JOB_OUTCOME_FAILED),
          new Kind("interrupted", job -> job.getOutcome() == JobOutcome.JOB_OUTCOME_INTERRUPTED));

  private JobProblems() {}

  static List<Problem> of(String group, List<JobRecord> jobs) {
    // Without the separator, the CLI would take this group name for its subcommand.
    String command = "baton jobs --problems " + (group.equals("delete") ? "-- " : "") + group;
    List<Problem> problems = new ArrayList<>();
    for (Kind kind : KINDS) {
      List<String> names = jobs.stream().filter(kind.applies()).map(JobRecord::getName).toList();
      if (!names.isEmpty()) {
        problems.add(Problem.warning(describe(kind, names), command));
      }
    }
    return problems;
  }

  private static String describe(Kind kind, List<String> names) {
    return names.size() == 1
        ? kind.label() + " job: " + names.get(0)
        : kind.label() + " jobs: " + names.get(0) + " and " + (names.size() - 1) + " more";
  }
}
