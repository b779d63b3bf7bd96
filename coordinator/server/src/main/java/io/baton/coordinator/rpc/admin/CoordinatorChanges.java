package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.query.ClusterQueries;
import io.baton.coordinator.rpc.query.RemovalPreview;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.service.VoterRemoval;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests to change the coordinators or their leader. Each request begins with a
 * linearizable read, which fails unless this coordinator is the leader.
 *
 * <p>The address that an operator gives for a new coordinator is not trusted: that coordinator
 * reports its own. Ratis keeps the first address of an id forever, so a mistyped one could not be
 * corrected.
 */
final class CoordinatorChanges {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinatorChanges.class);

  /** Lets the last attempt end in time, so that the caller gets its rejection. */
  private static final long MIN_SECONDS_FOR_RETRY = 5;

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
    CoordinatorInfo coordinator = decode(request);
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

  /**
   * Decodes the coordinator to add. Its directory id is left empty, because the leader fetches it
   * from that coordinator.
   */
  static CoordinatorInfo decode(AddCoordinatorRequest request) {
    return new CoordinatorInfo(
        FieldValidation.name("id", request.getId()),
        "",
        FieldValidation.address("api_address", request.getApiAddress()),
        FieldValidation.address("raft_address", request.getRaftAddress()),
        FieldValidation.addressOrEmpty("http_address", request.getHttpAddress()),
        false);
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

  /** Runs the checks of a removal, and of the addition before it, on the same code paths. */
  void previewRemoval(PreviewCoordinatorRemovalRequest request, StreamObserver<DryRunResult> out) {
    String id = FieldValidation.name("id", request.getRemoval().getId());
    Optional<CoordinatorInfo> replacement =
        request.hasReplacement() ? Optional.of(decode(request.getReplacement())) : Optional.empty();
    onLeader(
        out,
        requirements ->
            voterChanges
                .planRemoval(id)
                .thenCombine(
                    replacement
                        .map(joiner ->
                            voterChanges
                                .checkJoiner(
                                    joiner, requirements.level(), requirements.accessEnforced())
                                .thenApply(Optional::of))
                        .orElse(CompletableFuture.completedFuture(Optional.empty())),
                    Plan::new),
        plan ->
            api.read(
                false,
                StateView::state,
                UnaryResponse.then(
                    out,
                    state ->
                        sendPreview(state, plan, request.getRemoval().getAllowShrink(), out))));
  }

  private record Plan(VoterRemoval removal, Optional<CoordinatorInfo> joiner) {}

  private static void sendPreview(
      ClusterState state, Plan plan, boolean allowShrink, StreamObserver<DryRunResult> out) {
    VoterRemoval removal = plan.removal();
    Outcome.Rejected rejection =
        plan.joiner()
            .map(joiner ->
                StateMachine.rejectionOf(state, new ClusterCommand.RegisterCoordinator(joiner)))
            .orElse(
                StateMachine.rejectionOf(
                    state, new ClusterCommand.RetireCoordinator(removal.id())));
    if (rejection != null) {
      out.onError(GrpcErrors.of(rejection));
      return;
    }
    UnaryResponse.send(
        out,
        RemovalPreview.of(
            state,
            plan.joiner().map(joiner -> removal.withVoter(joiner.id())).orElse(removal),
            allowShrink,
            plan.joiner().isPresent()));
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
    onLeader(out, change, done -> api.read(false, result, UnaryResponse.then(out, onSuccess)));
  }

  /**
   * Starts the work if this coordinator is the leader, and continues on the core thread. If a
   * joining coordinator is slow, the work is repeated until the call's deadline. One long attempt
   * would hold up all other changes, even after the caller has gone.
   */
  private <T> void onLeader(
      StreamObserver<?> out,
      Function<Requirements, CompletableFuture<T>> work,
      Consumer<T> onSuccess) {
    Context call = Context.current();
    Consumer<Requirements> start =
        requirements -> {
          var _ =
              work.apply(requirements)
                  .whenCompleteAsync(
                      (result, failure) -> {
                        if (failure == null) {
                          onSuccess.accept(result);
                        } else if (cause(failure) instanceof VoterChanges.JoinerTimeoutException
                            && hasTimeToRetry(call)) {
                          LOG.info("the joining coordinator has not responded yet; retrying");
                          call.run(() -> onLeader(out, work, onSuccess));
                        } else {
                          out.onError(error(failure));
                        }
                      },
                      core);
        };
    if (!core.offer(() -> api.read(true, Requirements::of, UnaryResponse.then(out, start)))) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private static boolean hasTimeToRetry(Context call) {
    Deadline deadline = call.getDeadline();
    return !call.isCancelled()
        && deadline != null
        && deadline.timeRemaining(TimeUnit.SECONDS) >= MIN_SECONDS_FOR_RETRY;
  }

  private static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  /**
   * Converts a failure to a gRPC error. Anything other than a rejection is reported as an unknown
   * outcome, because the change may have taken effect.
   */
  private static StatusRuntimeException error(Throwable failure) {
    return cause(failure) instanceof VoterChanges.MembershipException refused
        ? GrpcErrors.of(refused.rejection())
        : GrpcErrors.of(new RequestFailure.OutcomeUnknown());
  }
}
