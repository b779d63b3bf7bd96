package io.baton.health;

import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The rules by which the admin client, the CLI and the status page assess a job's run record. */
public final class JobHealth {
  private static final Map<JobProblem, String> LABELS =
      new EnumMap<>(
          Map.of(
              JobProblem.JOB_PROBLEM_MISSED, "overdue",
              JobProblem.JOB_PROBLEM_FAILED, "failed",
              JobProblem.JOB_PROBLEM_INTERRUPTED, "interrupted",
              JobProblem.JOB_PROBLEM_OVERRUN, "overrunning",
              JobProblem.JOB_PROBLEM_FUTURE_RECORD, "future-dated",
              JobProblem.JOB_PROBLEM_SCHEDULE_CONFLICT, "inconsistently scheduled"));

  private JobHealth() {}

  /**
   * Returns whether a due time was reported as missed, neither it nor a later one has been claimed
   * since, and no requested run has succeeded since.
   */
  public static boolean isOverdue(JobRecord job) {
    return job.getProblemsList().contains(JobProblem.JOB_PROBLEM_MISSED);
  }

  /** Returns the jobs that have each kind of problem. Kinds of later releases are left out. */
  public static Map<JobProblem, List<JobRecord>> byProblem(List<JobRecord> jobs) {
    Map<JobProblem, List<JobRecord>> affected = new EnumMap<>(JobProblem.class);
    for (JobRecord job : jobs) {
      job.getProblemsList().stream()
          .filter(LABELS::containsKey)
          .forEach(kind -> affected.computeIfAbsent(kind, first -> new ArrayList<>()).add(job));
    }
    return affected;
  }

  /** Returns the job's latest run, scheduled or requested, which may still be running. */
  public static JobRunRecord latestRun(JobRecord job) {
    JobRunRecord requested = job.getRequestedRun();
    boolean isLater =
        job.hasRequestedRun()
            && !requested.getNotStarted()
            && job.getOutcome() != JobOutcome.JOB_OUTCOME_RUNNING
            && requested.getStartedMillis() >= job.getEndedMillis();
    if (isLater || requested.getOutcome() == JobOutcome.JOB_OUTCOME_RUNNING) {
      return requested;
    }
    return JobRunRecord.newBuilder()
        .setDueMillis(job.getDueMillis())
        .setOutcome(job.getOutcome())
        .setMember(job.getMember())
        .setStartedMillis(job.getStartedMillis())
        .setEndedMillis(job.getEndedMillis())
        .setDetail(job.getDetail())
        .build();
  }

  /** Returns the command line that lists a group's jobs with problems. */
  public static String listCommand(String group) {
    // Without the separator, the CLI would take this group name for its subcommand.
    return "baton jobs --problems " + (group.equals("delete") ? "-- " : "") + group;
  }

  /** Describes a problem of one or more jobs, such as {@code failed job: report}. */
  public static String describe(JobProblem problem, List<JobRecord> jobs) {
    String label = LABELS.getOrDefault(problem, "affected");
    String first = jobs.get(0).getName();
    return jobs.size() == 1
        ? label + " job: " + first
        : label + " jobs: " + first + " and " + (jobs.size() - 1) + " more";
  }
}
