package io.baton.coordinator.rpc;

import io.baton.coordinator.service.Api;
import io.baton.coordinator.service.Membership;
import io.baton.coordinator.service.View;
import io.baton.coordinator.state.Access;
import io.baton.coordinator.state.Account;
import io.baton.coordinator.state.Coordinator;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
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

/** Serves admins who list and change accounts, and agents who guard their ports by them. */
final class AccessEndpoint extends AccessServiceGrpc.AccessServiceImplBase {
  private static final String PLAINTEXT =
      "roles protect nothing while a Raft port takes plaintext: set tls.mode to require everywhere first";

  private final Api api;
  private final CoreQueue core;
  private final AccessGate gate;
  private final Membership membership;

  AccessEndpoint(Api api, CoreQueue core, AccessGate gate, Membership membership) {
    this.membership = membership;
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
  public void getAudience(GetAudienceRequest request, StreamObserver<GetAudienceResponse> out) {
    Caller caller = AccessGate.caller();
    if (gate.doubts(caller)) {
      out.onError(AccessGate.notCaughtUp());
      return;
    }
    AccessIndex now = gate.index();
    GetAudienceResponse.Builder answer =
        GetAudienceResponse.newBuilder().setVersion(now.version() + " " + caller.name());
    if (now.access().enforced() && !answer.getVersion().equals(request.getVersion())) {
      List<String> groups = caller.account(now.access()).map(Account::groups).orElse(List.of());
      answer.setEnforced(true);
      Audiences.of(now.access(), gate.trust().coordinatorNames(), groups)
          .forEach(account -> answer.addAccounts(AccountCodec.encode(account)));
    }
    Answer.send(out, answer.build());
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
      enqueue(
          out,
          () ->
              api.read(
                  true,
                  view -> look(view, caller, request),
                  Answer.then(out, look -> decide(look, change, out))));
    } catch (InvalidRequest invalid) {
      out.onError(Errors.of(invalid));
    }
  }

  /** What the state has against a change, and the coordinators that have to require TLS for it. */
  private record Precheck(Optional<String> obstacle, List<Coordinator> toAsk) {}

  private Precheck look(View view, Caller caller, ChangeAccessRequest request) {
    Access access = view.state().access();
    return new Precheck(
        obstacle(access, caller, request),
        request.getEnforce() && !access.enforced()
            ? view.state().coordinators().values().stream().filter(each -> !each.retired()).toList()
            : List.of());
  }

  private void decide(Precheck look, Request change, StreamObserver<ChangeAccessResponse> out) {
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
                    refuse(PLAINTEXT + "; not so, or silent: " + String.join(", ", lenient), out);
                  }
                },
                core);
  }

  private void submit(Request change, StreamObserver<ChangeAccessResponse> out) {
    api.submit(
        change,
        Answer.applied(
            out,
            applied ->
                Answer.send(
                    out,
                    ChangeAccessResponse.newBuilder().setRevision(applied.revision()).build())));
  }

  private static void refuse(String why, StreamObserver<?> out) {
    out.onError(Errors.of(new Outcome.Rejected(Outcome.Code.PRECONDITION, "", why)));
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
            "that would lock you out; first: baton access grant " + caller.name() + " admin");
  }

  private void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(Errors.overloaded());
    }
  }
}
