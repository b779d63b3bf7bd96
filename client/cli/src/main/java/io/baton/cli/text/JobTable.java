package io.baton.cli.text;

import io.baton.operator.JobAdmin;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.JobRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the run records of jobs as a table. */
public final class JobTable {
  private JobTable() {}

  /** Returns a table with one row per job. The last run is identified by its due time. */
  public static String of(List<JobRecord> jobs, Display display) {
    return new Table<JobRecord>()
        .text("GROUP", JobRecord::getGroup)
        .text("JOB", JobRecord::getName)
        .text("LAST DUE", job -> time(job.getDueMillis()))
        .text("OUTCOME", job -> EnumNames.of(job.getOutcome()))
        .number("DURATION", JobTable::duration)
        .text("RUNNER", JobRecord::getMember)
        .text("NEXT DUE", job -> time(job.getNextDueMillis()))
        .optional()
        .text("SCHEDULE", JobRecord::getSchedule)
        .optional()
        .omitIfEmpty()
        .message("NOTE", JobTable::note)
        .render(jobs, display);
  }

  private static String time(long epochMillis) {
    return epochMillis == 0 ? "" : Instant.ofEpochSecond(epochMillis / 1_000).toString();
  }

  private static String duration(JobRecord job) {
    return job.getEndedMillis() == 0
        ? ""
        : TimeFormats.span(job.getEndedMillis() - job.getStartedMillis());
  }

  private static String note(JobRecord job) {
    List<String> parts = new ArrayList<>();
    if (JobAdmin.isOverdue(job)) {
      parts.add("OVERDUE: missed " + time(job.getMissedDueMillis()));
    }
    if (job.getAttempts() > 1) {
      parts.add("attempt " + job.getAttempts());
    }
    if (!job.getDetail().isEmpty()) {
      parts.add(job.getDetail());
    }
    return String.join("; ", parts);
  }
}
