package io.baton.cli.command.inspect;

import io.baton.operator.Operator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import java.util.List;

/** Reads the jobs that need attention, which a status response does not include. */
final class ProblemJobs {
  private ProblemJobs() {}

  /** Returns the jobs that have a problem. The read is local if the status was. */
  static List<JobRecord> read(Operator operator, GetStatusResponse status) {
    if (status.getGroupsCount() == 0) {
      return List.of();
    }
    ListJobsRequest request =
        ListJobsRequest.newBuilder().setLocal(status.getLocal()).setOnlyProblems(true).build();
    return operator.jobs().list(request).getJobsList();
  }
}
