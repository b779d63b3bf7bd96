package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AccessIndex;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.PortAccessLists;
import io.baton.coordinator.rpc.codec.AccountCodec;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.GetAudienceResponse;
import io.baton.proto.v1.OldToken;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/**
 * Implements the gRPC access service. Admins use it to list and change accounts, and agents use it
 * to fetch the access list for their own ports.
 */
final class AccessEndpoint extends AccessServiceGrpc.AccessServiceImplBase {
  private static final String PLAINTEXT =
      "cannot enable access control while a Raft port accepts plaintext connections; first set"
          + " tls.mode to require on every coordinator";

  private final CoordinatorApi api;
  private final CoreQueue core;
  private final AuthInterceptor auth;
  private final VoterChanges voterChanges;

  AccessEndpoint(
      CoordinatorApi api, CoreQueue core, AuthInterceptor auth, VoterChanges voterChanges) {
    this.voterChanges = voterChanges;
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
    Caller caller = AuthInterceptor.caller();
    try {
      CommandRequest change =
          new CommandRequest(
              RequestCodec.id(request.getId()),
              RequestCodec.actor(request.getActor()),
              AccountCodec.command(request));
      enqueue(
          out,
          () ->
              api.read(
                  true,
                  view -> precheck(view, caller, request),
                  UnaryResponse.then(
                      out, precondition -> submitIfAllowed(precondition, change, out))));
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  /**
   * The result of checking an access change against the current state.
   *
   * @param rejectionReason the reason to reject the change, or empty if there is none
   * @param coordinatorsToCheck the coordinators that must confirm that they require TLS before the
   *     change is submitted
   */
  private record Precheck(
      Optional<String> rejectionReason, List<CoordinatorInfo> coordinatorsToCheck) {}

  private Precheck precheck(StateView view, Caller caller, ChangeAccessRequest request) {
    AccessControl access = view.state().access();
    return new Precheck(
        rejectionReason(access, caller, request),
        request.getEnforce() && !access.enforced()
            ? view.state().coordinators().values().stream().filter(each -> !each.retired()).toList()
            : List.of());
  }

  private void submitIfAllowed(
      Precheck precondition, CommandRequest change, StreamObserver<ChangeAccessResponse> out) {
    if (precondition.rejectionReason().isPresent()) {
      reject(precondition.rejectionReason().get(), out);
      return;
    }
    var unused =
        voterChanges
            .findNotRequiringTls(precondition.coordinatorsToCheck())
            .thenAcceptAsync(
                withoutTls -> {
                  if (withoutTls.isEmpty()) {
                    submit(change, out);
                  } else {
                    reject(
                        PLAINTEXT
                            + "; these coordinators do not require TLS or did not respond: "
                            + String.join(", ", withoutTls),
                        out);
                  }
                },
                core);
  }

  private void submit(CommandRequest change, StreamObserver<ChangeAccessResponse> out) {
    api.submit(
        change,
        UnaryResponse.applied(
            out,
            applied ->
                UnaryResponse.send(
                    out,
                    ChangeAccessResponse.newBuilder()
                        .setRevision(applied.revision())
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

  private static void reject(String reason, StreamObserver<?> out) {
    out.onError(GrpcErrors.of(new Outcome.Rejected(Outcome.Code.PRECONDITION, "", reason)));
  }

  /**
   * Returns the reason to reject the change, if there is one. Unauthenticated callers may not
   * change accounts even while access control is off, because their accounts would remain valid
   * after it is turned on.
   */
  private Optional<String> rejectionReason(
      AccessControl access, Caller caller, ChangeAccessRequest request) {
    if (!caller.isAuthenticated()) {
      return Optional.of("only an authenticated client can change accounts; set up TLS first");
    }
    if (!request.getEnforce()) {
      return Optional.empty();
    }
    if (!auth.trust().requiresAuthentication()) {
      return Optional.of(PLAINTEXT);
    }
    boolean admin =
        caller.coordinator()
            || caller
                .account(access)
                .filter(account -> account.role() == Account.Role.ADMIN)
                .isPresent();
    return admin
        ? Optional.empty()
        : Optional.of(
            "enabling access control would lock you out; first run: baton access grant "
                + caller.name()
                + " admin");
  }

  private void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(GrpcErrors.overloaded());
    }
  }
}
