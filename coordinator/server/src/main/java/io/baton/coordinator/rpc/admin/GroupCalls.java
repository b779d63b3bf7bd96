package io.baton.coordinator.rpc.admin;

import static io.baton.coordinator.rpc.auth.AuthInterceptor.scope;
import static io.baton.coordinator.rpc.codec.RequestCodec.commandRequest;

import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.rpc.query.ExplainQuery;
import io.baton.coordinator.rpc.query.GroupQueries;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Account.Role;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.UpdateGroupRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** The admin calls that read, create, change and delete groups. */
final class GroupCalls {
  static final List<AdminCall<?, ?>> ALL =
      List.of(
          new AdminCall<>(
              AdminServiceGrpc.getListGroupsMethod(),
              AccessRule.filtered(Role.VIEWER, request -> ""),
              (backend, request, out) ->
                  backend.read(request.getLocal(), backend.groups().list(request), out)),
          new AdminCall<>(
              AdminServiceGrpc.getGetGroupMethod(),
              AccessRule.group(Role.VIEWER, GetGroupRequest::getName),
              (backend, request, out) ->
                  backend.read(
                      request.getLocal(),
                      backend.groups().get(request),
                      out,
                      UnaryResponse.found(out, "name", request.getName()))),
          new AdminCall<>(
              AdminServiceGrpc.getExplainMethod(),
              AccessRule.group(Role.VIEWER, ExplainRequest::getGroup),
              (backend, request, out) ->
                  backend.read(
                      request.getLocal(),
                      ExplainQuery.of(request, scope()),
                      out,
                      UnaryResponse.then(out, result -> result.send(out)))),
          new AdminCall<>(
              AdminServiceGrpc.getCreateGroupMethod(),
              AccessRule.group(Role.OPERATOR, CreateGroupRequest::getName),
              GroupCalls::serveCreate),
          new AdminCall<>(
              AdminServiceGrpc.getUpdateGroupMethod(),
              AccessRule.group(Role.OPERATOR, UpdateGroupRequest::getName),
              (backend, request, out) ->
                  backend.enqueue(
                      out,
                      new GroupUpdate(backend.limit(), backend.groups(), request, out)::start)),
          new AdminCall<>(
              AdminServiceGrpc.getApplyGroupsMethod(),
              AccessRule.groups(
                  Role.OPERATOR,
                  request -> request.getGroupsList().stream().map(GroupToApply::getName).toList()),
              GroupCalls::serveApply),
          AdminCall.command(
              AdminServiceGrpc.getDeleteGroupMethod(),
              AccessRule.group(Role.OPERATOR, DeleteGroupRequest::getName),
              GroupCalls::delete,
              applied -> DeleteGroupResponse.newBuilder().setRevision(applied.revision()).build()));

  private GroupCalls() {}

  private static void serveCreate(
      AdminBackend backend, CreateGroupRequest request, StreamObserver<CreateGroupResponse> out) {
    CommandRequest create = create(request);
    GroupQueries groups = backend.groups();
    if (request.getValidateOnly()) {
      backend.enqueue(out, () -> dryRunCreate(backend.limit(), groups, create, out));
      return;
    }
    backend.submit(
        create,
        applied -> {
          CreateGroupResponse.Builder response =
              CreateGroupResponse.newBuilder()
                  .setRevision(applied.revision())
                  .setSpecRevision(GroupUpdate.specRevision(applied));
          // The group may have been deleted since the command was applied.
          LocalRead.of(
                  backend.api(),
                  view -> groups.find(view, request.getName()),
                  Optional.<Group>empty())
              .ifPresent(response::setGroup);
          return response.build();
        },
        out);
  }

  private static void dryRunCreate(
      GrowthLimit limit,
      GroupQueries groups,
      CommandRequest request,
      StreamObserver<CreateGroupResponse> out) {
    GroupCommand.CreateGroup create = (GroupCommand.CreateGroup) request.command();
    GroupDryRun.run(
        limit,
        groups,
        create,
        create.group(),
        create.spec(),
        group -> CreateGroupResponse.newBuilder().setGroup(group).build(),
        out);
  }

  private static void serveApply(
      AdminBackend backend, ApplyGroupsRequest request, StreamObserver<ApplyGroupsResponse> out) {
    GroupBatchUpdate update =
        new GroupBatchUpdate(backend.limit(), backend.cluster().specWarnings(), request, out);
    backend.enqueue(out, update::start);
  }

  static CommandRequest create(CreateGroupRequest request) {
    String name = FieldValidation.name("name", request.getName());
    GroupSpec spec = SpecCodec.decode(request.getSpec(), GroupSpec.DEFAULT);
    return commandRequest(
        request.getId(), request.getActor(), new GroupCommand.CreateGroup(name, spec));
  }

  static CommandRequest delete(DeleteGroupRequest request) {
    String name = FieldValidation.name("name", request.getName());
    long ifRevision = FieldValidation.number("if_revision", request.getIfRevision());
    return commandRequest(
        request.getId(), request.getActor(), new GroupCommand.DeleteGroup(name, ifRevision));
  }
}
