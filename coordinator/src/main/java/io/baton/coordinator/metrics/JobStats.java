package io.baton.coordinator.metrics;

import io.baton.coordinator.state.JobTable;
import java.util.Arrays;
import java.util.Map;

/**
 * A snapshot of the statistics of one group's jobs.
 *
 * @param reportedMillis when each problem was last reported, if this process has seen it
 */
record JobStats(String group, JobTable.Count count, Map<JobProblem, Long> reportedMillis) {
  /** Returns the number of jobs that have the problem now. */
  int jobsWith(JobProblem problem) {
    return switch (problem) {
      case FAILED -> count.failed();
      case INTERRUPTED -> count.interrupted();
      case MISSED -> count.overdue();
    };
  }

  /** Returns whether no job has a problem, and none was reported after the given time. */
  boolean isHealthySince(long millis) {
    return Arrays.stream(JobProblem.values()).allMatch(problem -> jobsWith(problem) == 0)
        && reportedMillis.values().stream().allMatch(reported -> reported <= millis);
  }
}
