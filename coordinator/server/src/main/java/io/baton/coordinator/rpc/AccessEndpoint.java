package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AccessImpact;
import io.baton.coordinator.rpc.auth.AccessIndex;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.PortAccessLists;
import io.baton.coordinator.rpc.codec.AccountCodec;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.Actor;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.GetAudienceResponse;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.OldToken;
import io.baton.proto.v1.PreviewAccessChangeRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Implements the gRPC access service. Admins use it to list and change accounts, and agents use it
 * to fetch the access list for their own ports.
 */
final class AccessEndpoint extends AccessServiceGrpc.AccessServiceImplBase {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final AuthInterceptor auth;
  private final AccessReview review;

  AccessEndpoint(CoordinatorApi api, CoreQueue core, AuthInterceptor auth, AccessReview review) {
    this.review = review;
    this.api = api;
    this.core = core;
    this.auth = auth;
  }

  @Override
  public void getAccess(GetAccessRequest request, StreamObserver<GetAccessResponse> out) {
    enqueue(out, () -> api.read(true, AccessEndpoint::list, UnaryResponse.to(out)));
  }

  private static GetAccessResponse list(StateView view) {
    AccessControl access = view.state().access();
    return GetAccessResponse.newBuilder()
        .setRevision(view.state().revision())
        .setEnforced(access.enforced())
        .addAllAccounts(access.accounts().values().stream().map(AccountCodec::encode).toList())
        .build();
  }

  @Override
  public void getAudience(GetAudienceRequest request, StreamObserver<GetAudienceResponse> out) {
    Caller caller = AuthInterceptor.caller();
    if (auth.mayHaveStaleAccounts(caller)) {
      out.onError(AuthInterceptor.notCaughtUp());
      return;
    }
    AccessIndex index = auth.index();
    GetAudienceResponse.Builder response =
        GetAudienceResponse.newBuilder().setVersion(index.version() + " " + caller.name());
    if (index.access().enforced() && !response.getVersion().equals(request.getVersion())) {
      List<String> groups = caller.account(index.access()).map(Account::groups).orElse(List.of());
      response.setEnforced(true);
      PortAccessLists.of(index.access(), auth.trust().coordinatorNames(), groups)
          .forEach(account -> response.addAccounts(AccountCodec.encode(account)));
    }
    UnaryResponse.send(out, response.build());
  }

  @Override
  public void changeAccess(ChangeAccessRequest request, StreamObserver<ChangeAccessResponse> out) {
    try {
      RequestId id = RequestCodec.id(request.getId());
      Actor actor = RequestCodec.actor(request.getActor());
      AccessCommand command = AccountCodec.command(request);
      // The decision's own rejections are left to the log, which recognizes a retry.
      review(
          request,
          command,
          out,
          verdict ->
              verdict
                  .refusal()
                  .ifPresentOrElse(
                      refusal -> out.onError(GrpcErrors.of(refusal)),
                      () -> submit(new CommandRequest(id, actor, command), verdict.impact(), out)));
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  @Override
  public void previewAccessChange(
      PreviewAccessChangeRequest request, StreamObserver<DryRunResult> out) {
    try {
      AccessCommand command = AccountCodec.command(request.getChange());
      if (request.getLocal()) {
        enqueue(
            out, () -> api.read(false, view -> localPreview(view, command), UnaryResponse.to(out)));
        return;
      }
      review(request.getChange(), command, out, verdict -> sendPreview(command, verdict, out));
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  private DryRunResult localPreview(StateView view, AccessCommand command) {
    return DryRunResult.newBuilder()
        .setImpact(new AccessImpact(view.state(), auth, command).ofWatchers())
        .build();
  }

  private void sendPreview(
      AccessCommand command, AccessReview.Verdict verdict, StreamObserver<DryRunResult> out) {
    Optional<Outcome.Rejected> rejection =
        LocalRead.of(
            api,
            view -> Optional.ofNullable(StateMachine.rejectionAtLevel(view.state(), command)),
            Optional.empty());
    if (verdict.refusal().isEmpty() && rejection.isPresent()) {
      out.onError(GrpcErrors.of(rejection.get()));
      return;
    }
    Impact impact = verdict.impact();
    String summary =
        impact.getMembersCount() + impact.getClientsCount() == 0
            ? "No connected client would lose access."
            : "The change would affect these connected clients.";
    UnaryResponse.send(
        out,
        DryRunResult.newBuilder()
            .setAccepted(verdict.refusal().isEmpty())
            .setSummary(verdict.refusal().map(Outcome.Rejected::message).orElse(summary))
            .setImpact(impact)
            .build());
  }

  /** Reviews the change after a linearizable read, and continues on the core thread. */
  private void review(
      ChangeAccessRequest request,
      AccessCommand command,
      StreamObserver<?> out,
      Consumer<AccessReview.Verdict> next) {
    Caller caller = AuthInterceptor.caller();
    Consumer<CompletableFuture<AccessReview.Verdict>> onStarted =
        verdict -> {
          var _ = verdict.thenAcceptAsync(next, core);
        };
    enqueue(
        out,
        () ->
            api.read(
                true,
                view -> review.of(view.state(), caller, request, command),
                UnaryResponse.then(out, onStarted)));
  }

  private void submit(
      CommandRequest change, Impact impact, StreamObserver<ChangeAccessResponse> out) {
    api.submit(
        change,
        UnaryResponse.applied(
            out,
            applied ->
                UnaryResponse.send(
                    out,
                    ChangeAccessResponse.newBuilder()
                        .setRevision(applied.revision())
                        .setImpact(impact.toBuilder().clearRemedies())
                        .addAllOldTokens(oldTokens(change))
                        .build())));
  }

  /** Returns the old tokens that are valid after a change of tokens has been applied. */
  private List<OldToken> oldTokens(CommandRequest change) {
    return change.command() instanceof AccessCommand.ChangeToken token
        ? auth.access()
            .of(token.name())
            .map(account -> AccountCodec.encode(account).getOldTokensList())
            .orElse(List.of())
        : List.of();
  }

  private void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(GrpcErrors.overloaded());
    }
  }
}
