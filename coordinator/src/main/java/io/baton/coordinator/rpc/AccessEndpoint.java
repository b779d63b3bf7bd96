package io.baton.coordinator.rpc;

import io.baton.coordinator.service.Api;
import io.baton.coordinator.service.View;
import io.baton.coordinator.state.Access;
import io.baton.coordinator.state.Account;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAccessResponse;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** Serves admins who list and change accounts. */
final class AccessEndpoint extends AccessServiceGrpc.AccessServiceImplBase {
  private final Api api;
  private final CoreQueue core;
  private final AccessGate gate;

  AccessEndpoint(Api api, CoreQueue core, AccessGate gate) {
    this.api = api;
    this.core = core;
    this.gate = gate;
  }

  @Override
  public void getAccess(GetAccessRequest request, StreamObserver<GetAccessResponse> out) {
    enqueue(out, () -> api.read(true, AccessEndpoint::list, Answer.to(out)));
  }

  private static GetAccessResponse list(View view) {
    Access access = view.state().access();
    return GetAccessResponse.newBuilder()
        .setRevision(view.state().revision())
        .setEnforced(access.enforced())
        .addAllAccounts(access.accounts().values().stream().map(AccountCodec::encode).toList())
        .build();
  }

  @Override
  public void changeAccess(ChangeAccessRequest request, StreamObserver<ChangeAccessResponse> out) {
    Caller caller = AccessGate.caller();
    try {
      Request change =
          new Request(
              RequestCodec.id(request.getId()),
              RequestCodec.actor(request.getActor()),
              AccountCodec.command(request));
      Runnable submit =
          () ->
              api.submit(
                  change,
                  Answer.applied(
                      out,
                      applied ->
                          Answer.send(
                              out,
                              ChangeAccessResponse.newBuilder()
                                  .setRevision(applied.revision())
                                  .build())));
      enqueue(
          out,
          () ->
              api.read(
                  true,
                  view -> obstacle(view.state().access(), caller, request),
                  Answer.then(
                      out,
                      obstacle ->
                          obstacle.ifPresentOrElse(
                              why ->
                                  out.onError(
                                      Errors.of(
                                          new Outcome.Rejected(
                                              Outcome.Code.PRECONDITION, "", why))),
                              submit))));
    } catch (InvalidRequest invalid) {
      out.onError(Errors.of(invalid));
    }
  }

  /** An account that just anybody has made would outlast the time in which anybody could. */
  private Optional<String> obstacle(Access access, Caller caller, ChangeAccessRequest request) {
    if (!caller.isProven()) {
      return Optional.of("accounts are changed only by who proves a name: set up TLS first");
    }
    if (!request.getEnforce()) {
      return Optional.empty();
    }
    if (!gate.trust().requiresProof()) {
      return Optional.of(
          "roles protect nothing while the Raft port takes plaintext: set tls.mode to require first");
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
            "that would lock you out; first: baton access grant " + caller.name() + " admin");
  }

  private void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(Errors.overloaded());
    }
  }
}
