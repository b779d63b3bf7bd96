package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.JobCodec;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.JobTable;
import io.baton.coordinator.state.model.JobState;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import java.util.Optional;
import java.util.function.Function;

/** Lists run records, ordered by group and name. */
public final class JobQueries {
  private JobQueries() {}

  /**
   * Returns a query for one page of records. Its result is empty if the requested group does not
   * exist.
   */
  public static Function<StateView, Optional<ListJobsResponse>> list(
      ListJobsRequest request, GroupScope scope) {
    String only = FieldValidation.nameOrEmpty("group", request.getGroup());
    int limit = FieldValidation.limit(request.getPage());
    PageToken after = PageToken.parseWithAnyKey(request.getPage().getToken());
    return view ->
        only.isEmpty() || view.state().group(only) != null
            ? Optional.of(list(view, scope, request, after, limit))
            : Optional.empty();
  }

  private static ListJobsResponse list(
      StateView view, GroupScope scope, ListJobsRequest request, PageToken after, int limit) {
    JobTable jobs = view.state().jobs();
    ListJobsResponse.Builder page =
        ListJobsResponse.newBuilder().setRevision(view.state().revision());
    for (Group each : GroupRange.of(view, scope, request.getGroup(), after.group())) {
      String group = each.info().name();
      JobTable.Count count = jobs.count(group);
      if (request.getOnlyProblems()
          && count.failed() + count.interrupted() + count.overdue() == 0) {
        continue;
      }
      String from = group.equals(after.group()) ? after.key() : "";
      for (JobState job : jobs.in(group).tailMap(from, false).values()) {
        if (request.getOnlyProblems() && !job.hasProblem()) {
          continue;
        }
        if (page.getJobsCount() == limit) {
          var last = page.getJobs(limit - 1);
          return page.setNext(last.getGroup() + "/" + last.getName()).build();
        }
        page.addJobs(JobCodec.encode(job));
      }
    }
    return page.build();
  }
}
