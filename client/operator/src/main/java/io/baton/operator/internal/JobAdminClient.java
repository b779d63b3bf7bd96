package io.baton.operator.internal;

import io.baton.operator.JobAdmin;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link JobAdmin} with the calling thread's {@link ClusterClient}. */
final class JobAdminClient implements JobAdmin {
  private final Supplier<ClusterClient> clients;
  private final UnaryOperator<Actor> withActorName;

  JobAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName) {
    this.clients = clients;
    this.withActorName = withActorName;
  }

  @Override
  public ListJobsResponse list(ListJobsRequest request) {
    return FeatureLevels.callAtLevel3(
        "list jobs", () -> new PagedLister(clients.get(), request.getLocal()).jobs(request));
  }

  @Override
  public DeleteJobResponse delete(DeleteJobRequest request) {
    DeleteJobRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return FeatureLevels.callAtLevel3(
        "delete a job",
        () ->
            CallFailure.listedBy(
                "baton jobs",
                () ->
                    clients
                        .get()
                        .command((stub, id) -> stub.deleteJob(complete.setId(id).build()))));
  }
}
