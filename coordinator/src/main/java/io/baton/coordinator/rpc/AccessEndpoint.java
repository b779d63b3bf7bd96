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
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/**
 * Implements the gRPC access service. Admins use it to list and change accounts, and agents use it to fetch the access list for their own ports.
 */
final class AccessEndpoint extends AccessServiceGrpc.AccessServiceImplBase {
  private static final String PLAINTEXT =
      "cannot enable access control while a Raft port accepts plaintext connections; first set tls.mode to require on every coordinator";

  private final CoordinatorApi api;
  private final CoreQueue core;
  private final AuthInterceptor gate;
  private final VoterChanges membership;

  AccessEndpoint(
      CoordinatorApi api, CoreQueue core, AuthInterceptor gate, VoterChanges membership) {
    this.membership = membership;
    this.api = api;
    this.core = core;
    this.gate = gate;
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
    if (gate.doubts(caller)) {
      out.onError(AuthInterceptor.notCaughtUp());
      return;
    }
    AccessIndex now = gate.index();
    GetAudienceResponse.Builder answer =
        GetAudienceResponse.newBuilder().setVersion(now.version() + " " + caller.name());
    if (now.access().enforced() && !answer.getVersion().equals(request.getVersion())) {
      List<String> groups = caller.account(now.access()).map(Account::groups).orElse(List.of());
      answer.setEnforced(true);
      PortAccessLists.of(now.access(), gate.trust().coordinatorNames(), groups)
          .forEach(account -> answer.addAccounts(AccountCodec.encode(account)));
    }
    UnaryResponse.send(out, answer.build());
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
                  view -> look(view, caller, request),
                  UnaryResponse.then(out, look -> decide(look, change, out))));
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
    }
  }

  /**
   * The result of checking an access change against the current state.
   * @param obstacle the reason to reject the change, or empty if there is none
   * @param toAsk the coordinators that must confirm that they require TLS before the change is submitted
   */
  private record Precheck(Optional<String> obstacle, List<CoordinatorInfo> toAsk) {}

  private Precheck look(StateView view, Caller caller, ChangeAccessRequest request) {
    AccessControl access = view.state().access();
    return new Precheck(
        obstacle(access, caller, request),
        request.getEnforce() && !access.enforced()
            ? view.state().coordinators().values().stream().filter(each -> !each.retired()).toList()
            : List.of());
  }

  private void decide(
      Precheck look, CommandRequest change, StreamObserver<ChangeAccessResponse> out) {
    if (look.obstacle().isPresent()) {
      refuse(look.obstacle().get(), out);
      return;
    }
    var unused =
        membership
            .lenient(look.toAsk())
            .thenAcceptAsync(
                lenient -> {
                  if (lenient.isEmpty()) {
                    submit(change, out);
                  } else {
                    refuse(PLAINTEXT + "; these coordinators do not require TLS or did not respond: " + String.join(", ", lenient), out);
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
                    ChangeAccessResponse.newBuilder().setRevision(applied.revision()).build())));
  }

  private static void refuse(String why, StreamObserver<?> out) {
    out.onError(GrpcErrors.of(new Outcome.Rejected(Outcome.Code.PRECONDITION, "", why)));
  }

  /**
   * Returns the reason to reject the change, if there is one. Unauthenticated callers may not change accounts even while access control is off, because their accounts would remain valid after it is turned on.
   */
  private Optional<String> obstacle(
      AccessControl access, Caller caller, ChangeAccessRequest request) {
    if (!caller.isProven()) {
      return Optional.of("only an authenticated client can change accounts; set up TLS first");
    }
    if (!request.getEnforce()) {
      return Optional.empty();
    }
    if (!gate.trust().requiresProof()) {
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
            "enabling access control would lock you out; first run: baton access grant " + caller.name() + " admin");
  }

  private void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(GrpcErrors.overloaded());
    }
  }
}
