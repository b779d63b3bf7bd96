package io.baton.operator.internal;

import io.baton.operator.FailoverAdmin;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Implements {@link FailoverAdmin} with the calling thread's {@link ClusterClient}. */
record FailoverAdminClient(Supplier<ClusterClient> clients, UnaryOperator<Actor> withActorName)
    implements FailoverAdmin {
  @Override
  public ExplainResponse explain(ExplainRequest request) {
    return clients.get().read(request.getLocal(), stub -> stub.explain(request));
  }

  @Override
  public FailoverResponse failover(FailoverRequest request) {
    FailoverRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.failover(complete.setId(id).build()));
  }

  @Override
  public RevokeResponse revoke(RevokeRequest request) {
    RevokeRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.revoke(complete.setId(id).build()));
  }

  @Override
  public PauseResponse pause(PauseRequest request) {
    return sendPause(request, false);
  }

  @Override
  public PauseResponse resume(PauseRequest request) {
    return sendPause(request, true);
  }

  private PauseResponse sendPause(PauseRequest request, boolean resume) {
    PauseRequest.Builder complete =
        request.toBuilder().setResume(resume).setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.pause(complete.setId(id).build()));
  }

  @Override
  public AcknowledgeResponse acknowledge(AcknowledgeRequest request) {
    AcknowledgeRequest.Builder complete =
        request.toBuilder().setActor(withActorName.apply(request.getActor()));
    return clients.get().command((stub, id) -> stub.acknowledge(complete.setId(id).build()));
  }
}
