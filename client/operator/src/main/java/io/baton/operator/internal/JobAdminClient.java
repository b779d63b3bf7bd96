package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.JobAdmin;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.ResumeJobRequest;
import io.baton.proto.v1.ResumeJobResponse;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.RunJobResponse;
import io.baton.proto.v1.SuspendJobRequest;
import io.baton.proto.v1.SuspendJobResponse;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link JobAdmin} with the calling thread's {@link ClusterClient}. */
record JobAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements JobAdmin {
  @Override
  public ListJobsResponse list(ListJobsRequest request) {
    return new PagedLister(clients.get(), request.getLocal()).jobs(request);
  }

  @Override
  public DeleteJobResponse delete(DeleteJobRequest request) {
    DeleteJobRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return command((stub, id) -> stub.deleteJob(complete.setId(id).build()));
  }

  @Override
  public JobRecord get(String group, String name) {
    ListJobsRequest request =
        ListJobsRequest.newBuilder().setGroup(group).setName(name).setWithRuns(true).build();
    return list(request).getJobsList().stream()
        .filter(job -> job.getGroup().equals(group) && job.getName().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new CommandFailure(
                ExitCode.NOT_FOUND, "there is no job " + name + " in group " + group));
  }

  @Override
  public JobRunRecord awaitRun(
      String group,
      String name,
      long requestedMillis,
      Duration timeout,
      Consumer<String> progress) {
    return new RequestedRunPoller(clients.get(), () -> get(group, name), requestedMillis, progress)
        .await(timeout);
  }

  @Override
  public RunJobResponse requestRun(RunJobRequest request) {
    RunJobRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return command((stub, id) -> stub.runJob(complete.setId(id).build()));
  }

  @Override
  public SuspendJobResponse suspend(SuspendJobRequest request) {
    SuspendJobRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return command((stub, id) -> stub.suspendJob(complete.setId(id).build()));
  }

  @Override
  public ResumeJobResponse resume(ResumeJobRequest request) {
    ResumeJobRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return command((stub, id) -> stub.resumeJob(complete.setId(id).build()));
  }

  private <T> T command(BiFunction<AdminServiceBlockingStub, RequestId, T> call) {
    return CallFailure.listedBy("baton jobs", () -> clients.get().command(call));
  }
}
