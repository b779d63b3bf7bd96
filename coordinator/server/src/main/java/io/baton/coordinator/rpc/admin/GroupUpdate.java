package io.baton.coordinator.rpc.admin;

import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.codec.SettingFields;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.rpc.query.GroupQueries;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/**
 * Handles one request to update a group's spec. In the gRPC API, an unset field keeps its value or
 * takes its default, but the command replaces the whole spec. The request is therefore merged with
 * the spec that this coordinator has applied, and the result is stored only if that spec is still
 * current.
 *
 * <p>If a concurrent update wins, a client that specified a revision gets a CONFLICT error.
 * Otherwise the update is retried until it succeeds or the client cancels. Every retry means that
 * another update was stored, so the system as a whole makes progress.
 *
 * <p>The command is submitted even if the group does not exist. The state machine then returns
 * NOT_FOUND or, for a retried request, the original response.
 *
 * <p>Owned by the core thread after construction.
 */
final class GroupUpdate {
  /**
   * A revision that no spec has. It makes the update conflict if the group is created concurrently,
   * since that group's spec has not been read.
   */
  private static final long NO_REVISION = Long.MAX_VALUE;

  private final CoordinatorApi api;
  private final GrowthLimit limit;
  private final GroupQueries groups;
  private final UpdateGroupRequest request;
  private final StreamObserver<UpdateGroupResponse> out;

  /**
   * Validates the request.
   *
   * @throws InvalidRequestException if the request is invalid regardless of the group's current
   *     spec
   */
  GroupUpdate(
      GrowthLimit limit,
      GroupQueries groups,
      UpdateGroupRequest request,
      StreamObserver<UpdateGroupResponse> out) {
    this.api = limit.api();
    this.limit = limit;
    this.groups = groups;
    this.request = request;
    this.out = out;
    FieldValidation.number("if_revision", request.getIfRevision());
    decode(withoutUnknownFields(request), GroupSpec.DEFAULT, 0);
  }

  /**
   * Removes the spec fields that this version does not recognize. They may match fields that the
   * group has stored, so they are validated later, in {@link #store}.
   */
  private static UpdateGroupRequest withoutUnknownFields(UpdateGroupRequest request) {
    UnknownFieldSet none = UnknownFieldSet.getDefaultInstance();
    return request.toBuilder()
        .setSpec(request.getSpec().toBuilder().setUnknownFields(none))
        .build();
  }

  void start() {
    // The client may specify a revision that this coordinator has not applied yet.
    boolean linearizable = request.getValidateOnly() || request.getIfRevision() != 0;
    api.read(linearizable, this::current, UnaryResponse.then(out, this::store));
  }

  private record CurrentSpec(GroupSpec spec, long revision) {}

  private CurrentSpec current(StateView view) {
    Group group = view.state().group(request.getName());
    if (group == null) {
      return new CurrentSpec(GroupSpec.DEFAULT, NO_REVISION);
    }
    GroupInfo info = group.info();
    return new CurrentSpec(info.spec(), info.specRevision());
  }

  /** Returns the spec that supplies the values which the request omits. */
  private GroupSpec base(GroupSpec current) {
    if (!request.getReplace()) {
      return current;
    }
    SettingFields.requireNoneDropped(request.getSpec(), current, request.getClientLevel());
    return GroupSpec.of(current.mode(), current.slots());
  }

  private void store(CurrentSpec current) {
    long requestedRevision = request.getIfRevision();
    CommandRequest update;
    try {
      update =
          decode(
              request,
              base(current.spec()),
              requestedRevision == 0 ? current.revision() : requestedRevision);
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
      return;
    }
    if (request.getValidateOnly()) {
      GroupCommand.UpdateGroup command = (GroupCommand.UpdateGroup) update.command();
      GroupDryRun.run(
          limit,
          groups,
          command,
          command.group(),
          command.spec(),
          group -> UpdateGroupResponse.newBuilder().setGroup(group).build(),
          out);
      return;
    }
    limit.submit(update, UnaryResponse.then(out, this::stored));
  }

  private void stored(Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      UnaryResponse.send(out, response(applied));
    } else if (outcome instanceof Outcome.Rejected rejected) {
      boolean lostRace = rejected.code() == Outcome.Code.CONFLICT && request.getIfRevision() == 0;
      if (lostRace && !isCancelled()) {
        start();
      } else {
        out.onError(GrpcErrors.of(rejected));
      }
    }
  }

  private boolean isCancelled() {
    return out instanceof ServerCallStreamObserver<?> call && call.isCancelled();
  }

  private UpdateGroupResponse response(Outcome.Applied applied) {
    UpdateGroupResponse.Builder response =
        UpdateGroupResponse.newBuilder()
            .setRevision(applied.revision())
            .setSpecRevision(specRevision(applied));
    Optional<io.baton.proto.v1.Group> none = Optional.empty();
    LocalRead.of(api, view -> groups.find(view, request.getName()), none)
        .ifPresent(response::setGroup);
    return response.build();
  }

  /** Returns the spec revision that a create or update stored, regardless of later changes. */
  static long specRevision(Outcome.Applied applied) {
    return applied.result() instanceof Outcome.GroupStored stored ? stored.specRevision() : 0;
  }

  /**
   * Decodes a group update. Fields that the request leaves unset keep their values from the current
   * spec.
   */
  static CommandRequest decode(UpdateGroupRequest request, GroupSpec current, long ifRevision) {
    String name = FieldValidation.name("name", request.getName());
    GroupSpec spec = SpecCodec.decode(request.getSpec(), current);
    return RequestCodec.commandRequest(
        request.getId(), request.getActor(), new GroupCommand.UpdateGroup(name, spec, ifRevision));
  }
}
