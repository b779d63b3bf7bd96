package io.baton.cli.text;

import io.baton.health.JobHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats the run records of jobs as a table. */
public final class JobTable {
  private record Run(JobRecord job, JobRunRecord run) {}

  private JobTable() {}

  /** Returns a table with one row per job. The last run is identified by its due time. */
  public static String of(List<JobRecord> jobs, Display display) {
    return runTable("LAST DUE")
        .text("NEXT DUE", row -> nextDue(row.job()))
        .optional()
        .text("SCHEDULE", row -> row.job().getSchedule())
        .optional()
        .omitIfEmpty()
        .message("NOTE", JobTable::note)
        .render(jobs.stream().map(job -> new Run(job, JobHealth.latestRun(job))).toList(), display);
  }

  /** Returns a table with one row for each recent run of the jobs. */
  public static String ofRuns(List<JobRecord> jobs, Display display) {
    return runTable("DUE")
        .text("STARTED", row -> time(row.run().getStartedMillis()))
        .optional()
        .message("NOTE", row -> String.join("; ", runNotes(row.run())))
        .render(
            jobs.stream().flatMap(job -> runs(job).stream().map(run -> new Run(job, run))).toList(),
            display);
  }

  private static Table<Run> runTable(String dueHeader) {
    return new Table<Run>()
        .text("GROUP", row -> row.job().getGroup())
        .text("JOB", row -> row.job().getName())
        .text(dueHeader, row -> time(row.run().getDueMillis()))
        .text("OUTCOME", row -> EnumNames.of(row.run().getOutcome()))
        .number("DURATION", JobTable::duration)
        .text("RUNNER", row -> row.run().getMember());
  }

  /** Only the latest run has a detail. A record from older data may know only that run. */
  private static List<JobRunRecord> runs(JobRecord job) {
    List<JobRunRecord> runs = new ArrayList<>(job.getRecentRunsList());
    JobRunRecord latest = JobHealth.latestRun(job);
    runs.replaceAll(run ->
        run.getEndedMillis() == latest.getEndedMillis()
                && run.getDueMillis() == latest.getDueMillis()
            ? run.toBuilder().setDetail(latest.getDetail()).build()
            : run);
    if (latest.getOutcome() == JobOutcome.JOB_OUTCOME_RUNNING
        || (runs.isEmpty() && latest.getStartedMillis() != 0)) {
      runs.add(0, latest);
    }
    return runs;
  }

  private static String time(long epochMillis) {
    return epochMillis == 0 ? "" : Instant.ofEpochSecond(epochMillis / 1_000).toString();
  }

  private static String nextDue(JobRecord job) {
    return job.getSuspended() ? "" : time(job.getNextDueMillis());
  }

  private static String duration(Run row) {
    JobRunRecord run = row.run();
    long endMillis =
        run.getOutcome() == JobOutcome.JOB_OUTCOME_RUNNING
            ? row.job().getAsOfMillis()
            : run.getEndedMillis();
    return endMillis == 0 ? "" : TimeFormats.span(Math.max(0, endMillis - run.getStartedMillis()));
  }

  private static String note(Run row) {
    JobRecord job = row.job();
    List<String> parts = new ArrayList<>();
    if (job.getSuspended()) {
      parts.add("SUSPENDED");
    }
    job.getProblemsList().forEach(problem -> parts.add(describe(problem, job)));
    if (job.getRequestedMillis() != 0) {
      parts.add("a run was requested at " + time(job.getRequestedMillis()));
    }
    if (job.getAttempts() > 1 && !row.run().getRequested()) {
      parts.add("attempt " + job.getAttempts());
    }
    parts.addAll(runNotes(row.run()));
    parts.removeIf(String::isEmpty);
    return String.join("; ", parts);
  }

  /** Returns the note for a problem, which is empty if the outcome already shows it. */
  private static String describe(JobProblem problem, JobRecord job) {
    return switch (problem) {
      case JOB_PROBLEM_MISSED -> "OVERDUE: missed " + time(job.getMissedDueMillis());
      case JOB_PROBLEM_OVERRUN -> "OVERRUN: takes far longer than the schedule allows";
      case JOB_PROBLEM_FUTURE_RECORD -> "FUTURE RECORD: a clock is or was wrong";
      case JOB_PROBLEM_SCHEDULE_CONFLICT ->
          "SCHEDULE CONFLICT: \"" + job.getSchedule() + "\" or \"" + job.getOtherSchedule() + "\"";
      default -> "";
    };
  }

  private static List<String> runNotes(JobRunRecord run) {
    return Stream.of(
            run.getRequested() ? "requested run" : "",
            run.getNotStarted() ? "did not start" : "",
            run.getDetail())
        .filter(part -> !part.isEmpty())
        .toList();
  }
}
