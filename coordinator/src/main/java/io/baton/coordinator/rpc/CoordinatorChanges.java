package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.query.ClusterQueries;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests to change the coordinators or their leader. Each request begins with a
 * linearizable read, which fails unless this coordinator is the leader.
 */
final class CoordinatorChanges {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final VoterChanges voterChanges;
  private final ClusterQueries cluster;

  CoordinatorChanges(
      CoordinatorApi api, CoreQueue core, VoterChanges voterChanges, ClusterQueries cluster) {
    this.api = api;
    this.core = core;
    this.voterChanges = voterChanges;
    this.cluster = cluster;
  }

  void add(AddCoordinatorRequest request, StreamObserver<AddCoordinatorResponse> out) {
    CoordinatorInfo coordinator = RequestCodec.coordinator(request);
    Actor actor = RequestCodec.actor(request.getActor());
    change(
        out,
        requirements ->
            voterChanges.add(
                coordinator, requirements.level(), requirements.accessEnforced(), actor),
        cluster::coordinators,
        all ->
            UnaryResponse.send(
                out, AddCoordinatorResponse.newBuilder().addAllCoordinators(all).build()));
  }

  void remove(RemoveCoordinatorRequest request, StreamObserver<RemoveCoordinatorResponse> out) {
    String id = FieldValidation.name("id", request.getId());
    Actor actor = RequestCodec.actor(request.getActor());
    change(
        out,
        requirements -> voterChanges.remove(id, request.getAllowShrink(), actor),
        cluster::coordinators,
        all ->
            UnaryResponse.send(
                out, RemoveCoordinatorResponse.newBuilder().addAllCoordinators(all).build()));
  }

  void rejoin(RejoinCoordinatorRequest request, StreamObserver<RejoinCoordinatorResponse> out) {
    String id = FieldValidation.name("id", request.getId());
    Actor actor = RequestCodec.actor(request.getActor());
    change(
        out,
        requirements -> voterChanges.rejoin(id, actor),
        cluster::coordinators,
        all ->
            UnaryResponse.send(
                out, RejoinCoordinatorResponse.newBuilder().addAllCoordinators(all).build()));
  }

  void transfer(TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> out) {
    String id = request.getTo().isEmpty() ? "" : FieldValidation.name("to", request.getTo());
    Actor actor = RequestCodec.actor(request.getActor());
    change(
        out,
        requirements -> voterChanges.transferLeadership(id, actor),
        view -> view.log().leaderId(),
        leader ->
            UnaryResponse.send(
                out, TransferLeadershipResponse.newBuilder().setLeaderId(leader).build()));
  }

  /**
   * The requirements that a new coordinator must meet.
   *
   * @param level the cluster's feature level, which the coordinator must support
   * @param accessEnforced whether access control is on, in which case the coordinator must require
   *     TLS
   */
  private record Requirements(int level, boolean accessEnforced) {
    static Requirements of(StateView view) {
      return new Requirements(
          view.state().cluster().featureLevel(), view.state().access().enforced());
    }
  }

  private <T> void change(
      StreamObserver<?> out,
      Function<Requirements, CompletableFuture<Void>> change,
      Function<StateView, T> result,
      Consumer<T> onSuccess) {
    Consumer<Requirements> onLeader =
        requirements -> {
          CompletableFuture<Void> unused =
              change
                  .apply(requirements)
                  .whenCompleteAsync((nothing, e) -> respond(out, e, result, onSuccess), core);
        };
    boolean queued =
        core.offer(() -> api.read(true, Requirements::of, UnaryResponse.then(out, onLeader)));
    if (!queued) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private <T> void respond(
      StreamObserver<?> out,
      @Nullable Throwable failure,
      Function<StateView, T> result,
      Consumer<T> onSuccess) {
    if (failure == null) {
      api.read(false, result, UnaryResponse.then(out, onSuccess));
    } else {
      out.onError(error(failure));
    }
  }

  /**
   * Converts a failure to a gRPC error. Anything other than a rejection is reported as an unknown
   * outcome, because the change may have taken effect.
   */
  private static StatusRuntimeException error(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof VoterChanges.MembershipException refused
        ? GrpcErrors.of(refused.rejection())
        : GrpcErrors.of(new RequestFailure.OutcomeUnknown());
  }
}
