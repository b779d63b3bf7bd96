package io.baton.health;

import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The rules by which the admin client, the CLI and the status page assess a job's run record. */
public final class JobHealth {
  private record Kind(String label, Predicate<JobRecord> applies) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("overdue", JobHealth::isOverdue),
          new Kind("failed", job -> job.getOutcome() == JobOutcome.JOB_OUTCOME_FAILED),
          new Kind("interrupted", job -> job.getOutcome() == JobOutcome.JOB_OUTCOME_INTERRUPTED));

  private JobHealth() {}

  /**
   * Returns whether a due time was reported as missed, and neither it nor a later one has been
   * claimed since.
   */
  public static boolean isOverdue(JobRecord job) {
    return job.getMissedDueMillis() > job.getDueMillis();
  }

  /** Describes the overdue, failed and interrupted jobs, in one line for each kind that occurs. */
  public static List<String> problems(List<JobRecord> jobs) {
    List<String> problems = new ArrayList<>();
    for (Kind kind : KINDS) {
      List<String> names = jobs.stream().filter(kind.applies()).map(JobRecord::getName).toList();
      if (!names.isEmpty()) {
        problems.add(describe(kind, names));
      }
    }
    return problems;
  }

  /** Returns the command line that lists a group's jobs with problems. */
  public static String listCommand(String group) {
    // Without the separator, the CLI would take this group name for its subcommand.
    return "baton jobs --problems " + (group.equals("delete") ? "-- " : "") + group;
  }

  private static String describe(Kind kind, List<String> names) {
    return names.size() == 1
        ? kind.label() + " job: " + names.get(0)
        : kind.label() + " jobs: " + names.get(0) + " and " + (names.size() - 1) + " more";
  }
}
