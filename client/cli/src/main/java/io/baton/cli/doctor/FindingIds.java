package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Severity;

/**
 * The fields {@code id} and {@code about} of a finding. They are coarser than the code and the
 * subject: most problems of a group share one id, and so do those of jobs.
 */
public final class FindingIds {

  private FindingIds() {}

  public static String id(Problem problem) {
    return switch (problem.code()) {
      case JOB_MISSED,
          JOB_FAILED,
          JOB_INTERRUPTED,
          JOB_OVERRUN,
          JOB_FUTURE_RECORD,
          JOB_SCHEDULE_CONFLICT ->
          "job-problem";
      default ->
          problem.code().area() == Area.GROUPS
                  && problem.severity() == Severity.WARNING
                  && !problem.group().isEmpty()
              ? "group-problem"
              : problem.code().id();
    };
  }

  public static String about(Problem problem) {
    return problem.group().isEmpty() ? problem.subject() : problem.group();
  }
}
