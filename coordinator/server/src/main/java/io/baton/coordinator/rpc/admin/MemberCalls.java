package io.baton.coordinator.rpc.admin;

import static io.baton.coordinator.rpc.auth.AuthInterceptor.scope;
import static io.baton.coordinator.rpc.codec.RequestCodec.commandRequest;

import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.codec.DrainCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.query.MemberQueries;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Account.Role;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** The admin calls that list, drain and forget members. */
final class MemberCalls {
  static final List<AdminCall<?, ?>> ALL =
      List.of(
          new AdminCall<>(
              AdminServiceGrpc.getListMembersMethod(),
              AccessRule.filtered(Role.VIEWER, ListMembersRequest::getGroup),
              (backend, request, out) ->
                  backend.readGroup(
                      request.getLocal(),
                      request.getGroup(),
                      new MemberQueries(backend.cluster().specWarnings(), scope()).list(request),
                      out)),
          AdminCall.command(
              AdminServiceGrpc.getDrainMethod(),
              AccessRule.group(Role.OPERATOR, request -> request.getMember().getGroup()),
              MemberCalls::drain,
              applied -> DrainResponse.newBuilder().setRevision(applied.revision()).build()),
          new AdminCall<>(
              AdminServiceGrpc.getGetDrainMethod(),
              AccessRule.group(Role.VIEWER, request -> request.getDrain().getMember().getGroup()),
              (backend, request, out) ->
                  backend.read(false, backend.moves().drain(request, scope()), out)),
          new AdminCall<>(
              AdminServiceGrpc.getPreviewDrainMethod(),
              AccessRule.group(Role.OPERATOR, request -> request.getMember().getGroup()),
              MemberCalls::servePreview),
          new AdminCall<>(
              AdminServiceGrpc.getForgetAbsentMethod(),
              AccessRule.group(Role.OPERATOR, ForgetAbsentRequest::getGroup),
              MemberCalls::serveForget));

  private MemberCalls() {}

  static CommandRequest drain(DrainRequest request) {
    return commandRequest(request.getId(), request.getActor(), DrainCodec.command(request));
  }

  private static void servePreview(
      AdminBackend backend, DrainRequest request, StreamObserver<DryRunResult> out) {
    Name target = DrainCodec.target(request);
    Command drain = DrainCodec.command(request);
    backend.enqueue(out, () -> backend.drainPreviews().preview(target, drain, out));
  }

  private static void serveForget(
      AdminBackend backend, ForgetAbsentRequest request, StreamObserver<ForgetAbsentResponse> out) {
    ForgetAbsentCall call =
        new ForgetAbsentCall(backend.api(), forgetAbsent(request), request.getDryRun(), out);
    backend.enqueue(out, call::start);
  }

  private static CommandRequest forgetAbsent(ForgetAbsentRequest request) {
    return commandRequest(
        request.getId(),
        request.getActor(),
        new OperatorCommand.ForgetAbsent(
            FieldValidation.nameOrEmpty("group", request.getGroup()),
            FieldValidation.number("min_absent_millis", request.getMinAbsentMillis())));
  }
}
