package io.baton.coordinator.rpc;

import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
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
 * One update of a group's spec. On the wire a field that is not set keeps its value, or takes its
 * default, whereas the command replaces the whole spec: so the request is merged with the spec that
 * this coordinator has applied, and stored on condition that it is still that one. Where it is not,
 * somebody else was faster: that is the client's business if the client named a revision
 * (CONFLICT), and tried anew if it did not, until it succeeds or the client has gone. Each time
 * another's update was stored, so some update always gets on.
 *
 * <p>A group that is not there is updated all the same: the command itself answers NOT_FOUND, or,
 * to a retry, what it answered first. Owned by the core thread after its construction.
 */
final class GroupUpdate {
  /** No spec has it: of a group that is made meanwhile nothing is known yet. */
  private static final long NONE = Long.MAX_VALUE;

  private final CoordinatorApi api;
  private final GroupQueries groups;
  private final UpdateGroupRequest request;
  private final StreamObserver<UpdateGroupResponse> out;

  /** Throws {@link InvalidRequestException} where no present spec could make the request good. */
  GroupUpdate(
      CoordinatorApi api,
      GroupQueries groups,
      UpdateGroupRequest request,
      StreamObserver<UpdateGroupResponse> out) {
    this.api = api;
    this.groups = groups;
    this.request = request;
    this.out = out;
    FieldValidation.number("if_revision", request.getIfRevision());
    RequestCodec.update(withoutUnknown(request), GroupSpec.DEFAULT, 0);
  }

  /** What this version doesn't know may be what the group has stored: {@link #store} sees. */
  private static UpdateGroupRequest withoutUnknown(UpdateGroupRequest request) {
    UnknownFieldSet none = UnknownFieldSet.getDefaultInstance();
    return request.toBuilder()
        .setSpec(request.getSpec().toBuilder().setUnknownFields(none))
        .build();
  }

  void start() {
    // A revision that the client names may be one that is not applied here yet.
    boolean named = request.getValidateOnly() || request.getIfRevision() != 0;
    api.read(named, this::present, UnaryResponse.then(out, this::store));
  }

  private record PresentSpec(GroupSpec spec, long revision) {}

  private PresentSpec present(StateView view) {
    Group group = view.state().group(request.getName());
    if (group == null) {
      return new PresentSpec(GroupSpec.DEFAULT, NONE);
    }
    GroupInfo info = group.info();
    GroupSpec base =
        request.getReplace() ? GroupSpec.of(info.spec().mode(), info.spec().slots()) : info.spec();
    return new PresentSpec(base, info.specRevision());
  }

  private void store(PresentSpec present) {
    long given = request.getIfRevision();
    CommandRequest update;
    try {
      update =
          RequestCodec.update(request, present.spec(), given == 0 ? present.revision() : given);
    } catch (InvalidRequestException invalid) {
      out.onError(GrpcErrors.of(invalid));
      return;
    }
    if (request.getValidateOnly()) {
      GroupCommand.UpdateGroup command = (GroupCommand.UpdateGroup) update.command();
      GroupDryRun.run(
          api,
          groups,
          command,
          command.group(),
          command.spec(),
          group -> UpdateGroupResponse.newBuilder().setGroup(group).build(),
          out);
      return;
    }
    api.submit(update, UnaryResponse.then(out, this::stored));
  }

  private void stored(Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      UnaryResponse.send(out, response(applied));
    } else if (outcome instanceof Outcome.Rejected rejected) {
      boolean overtaken = rejected.code() == Outcome.Code.CONFLICT && request.getIfRevision() == 0;
      if (overtaken && !isCancelled()) {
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

  /** What a create or an update stored, whatever has come after it. */
  static long specRevision(Outcome.Applied applied) {
    return applied.result() instanceof Outcome.GroupStored stored ? stored.specRevision() : 0;
  }
}
