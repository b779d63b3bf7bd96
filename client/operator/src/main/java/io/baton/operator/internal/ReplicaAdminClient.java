package io.baton.operator.internal;

import io.baton.operator.ReplicaAdmin;
import io.baton.operator.ReplicaTaskOptions;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.ForgetReplicaResponse;
import io.baton.proto.v1.ReplicaTaskKind;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link ReplicaAdmin} with the calling thread's {@link ClusterClient}. */
record ReplicaAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements ReplicaAdmin {
  @Override
  public Result restart(String group, String member, ReplicaTaskOptions options) {
    return runner(group, options).runOn(member, ReplicaTaskKind.REPLICA_TASK_KIND_RESTART);
  }

  @Override
  public Result restartAll(String group, ReplicaTaskOptions options) {
    return runner(group, options).restartAll();
  }

  @Override
  public Result reclone(String group, String member, ReplicaTaskOptions options) {
    return runner(group, options).runOn(member, ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE);
  }

  private ReplicaTaskRunner runner(String group, ReplicaTaskOptions options) {
    Actor actor = withActorName.apply(Actor.newBuilder().setReason(options.reason()).build());
    return new ReplicaTaskRunner(clients.get(), actor, group, options);
  }

  @Override
  public ForgetReplicaResponse forget(ForgetReplicaRequest request) {
    ForgetReplicaRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.forgetReplica(complete.setId(id).build()));
  }
}
