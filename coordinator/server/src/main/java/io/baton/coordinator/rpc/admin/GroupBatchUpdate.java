package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.rpc.codec.SettingFields;
import io.baton.coordinator.rpc.codec.SpecCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupToApply;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles a request that creates or updates many groups. All groups are checked in one read, and
 * their commands are submitted together so that they share as few rounds as possible. A group that
 * already has the requested spec needs no command, so a retry skips whatever the first attempt
 * completed.
 *
 * <p>Owned by the core thread after construction.
 */
final class GroupBatchUpdate {
  /**
   * The maximum number of groups per request. A larger read would delay other work on the core
   * thread.
   */
  private static final int MAX_GROUPS = 500;

  private final CoordinatorApi api;
  private final GrowthLimit limit;
  private final SpecWarnings specWarnings;
  private final ApplyGroupsRequest request;
  private final RequestId id;
  private final Actor actor;
  private final StreamObserver<ApplyGroupsResponse> out;
  private final List<AppliedGroup> results = new ArrayList<>();
  private long revision;
  private int pendingResponses;
  private int submitted;
  private boolean ended;

  /**
   * Validates the request as a whole. An error in a single group is reported later, in that group's
   * result.
   *
   * @throws InvalidRequestException if the request is invalid
   */
  GroupBatchUpdate(
      GrowthLimit limit,
      SpecWarnings specWarnings,
      ApplyGroupsRequest request,
      StreamObserver<ApplyGroupsResponse> out) {
    this.api = limit.api();
    this.limit = limit;
    this.specWarnings = specWarnings;
    this.request = request;
    this.id = RequestCodec.id(request.getId());
    this.actor = RequestCodec.actor(request.getActor());
    this.out = out;
    if (request.getGroupsCount() > MAX_GROUPS) {
      throw InvalidRequestException.field(
          "groups", "has " + request.getGroupsCount() + " entries; the maximum is " + MAX_GROUPS);
    }
  }

  void start() {
    api.read(true, this::plan, UnaryResponse.then(out, this::submit));
  }

  // ------------------------------------------------------------------ planning

  /**
   * The plan for one group.
   *
   * @param result the group's result as far as it is known before the command runs
   * @param command the command to submit, or null if none is needed
   */
  private record GroupStep(AppliedGroup result, @Nullable GroupCommand command) {}

  private List<GroupStep> plan(StateView view) {
    revision = view.state().revision();
    return request.getGroupsList().stream().map(group -> plan(view, group)).toList();
  }

  private GroupStep plan(StateView view, GroupToApply requested) {
    AppliedGroup.Builder result = AppliedGroup.newBuilder();
    Group existing = view.state().group(requested.getName());
    GroupInfo before = existing == null ? null : existing.info();
    if (before != null) {
      result.setBefore(SpecCodec.encode(before.spec())).setSpecRevision(before.specRevision());
    }
    try {
      GroupSpec after = decode(requested, before);
      List<String> warnings = specWarnings.of(view.state(), requested.getName(), after);
      GroupCommand command = command(requested, before, after);
      Outcome.Rejected refused = GroupDryRun.rejectionOf(view.state(), limit, command);
      if (before != null && before.spec().equals(after) && !before.deleting()) {
        return new GroupStep(stored(result, after, warnings), null);
      }
      if (refused != null && (request.getValidateOnly() || !mayBeCausedByEarlierAttempt(refused))) {
        return new GroupStep(refused(result, refused), null);
      }
      return new GroupStep(
          stored(result, after, warnings), request.getValidateOnly() ? null : command);
    } catch (InvalidRequestException invalid) {
      return new GroupStep(refused(result, GrpcErrors.detail(invalid)), null);
    }
  }

  private GroupSpec decode(GroupToApply requested, @Nullable GroupInfo before) {
    FieldValidation.name("name", requested.getName());
    if (before != null && !before.deleting()) {
      SettingFields.requireNoneDropped(
          requested.getSpec(), before.spec(), request.getClientLevel());
    }
    GroupSpec base =
        before == null
            ? GroupSpec.DEFAULT
            : GroupSpec.of(before.spec().mode(), before.spec().slots());
    return SpecCodec.decode(requested.getSpec(), base);
  }

  private GroupCommand command(
      GroupToApply requested, @Nullable GroupInfo before, GroupSpec after) {
    long given = FieldValidation.number("if_revision", requested.getIfRevision());
    boolean isFree = before == null || before.deleting();
    boolean creates = request.getValidateOnly() ? isFree : given == 0;
    return creates
        ? new GroupCommand.CreateGroup(requested.getName(), after)
        : new GroupCommand.UpdateGroup(
            requested.getName(), after, request.getValidateOnly() ? 0 : given);
  }

  /**
   * Returns whether an earlier attempt of this same request could have caused the rejection. If so,
   * the command is still submitted, and the cluster returns the stored response of that attempt.
   */
  private static boolean mayBeCausedByEarlierAttempt(Outcome.Rejected refused) {
    return refused.code() == Outcome.Code.CONFLICT || refused.code() == Outcome.Code.ALREADY_EXISTS;
  }

  private static AppliedGroup stored(
      AppliedGroup.Builder result, GroupSpec after, List<String> warnings) {
    return result.setAfter(SpecCodec.encode(after)).addAllWarnings(warnings).build();
  }

  private static AppliedGroup refused(AppliedGroup.Builder result, Outcome.Rejected why) {
    return refused(
        result, GrpcErrors.detail(GrpcErrors.code(why.code()), why.field(), why.message()));
  }

  private static AppliedGroup refused(AppliedGroup.Builder result, ErrorDetail why) {
    return result.clearAfter().clearWarnings().setRefusal(why).build();
  }

  // ------------------------------------------------------------------ submitting

  private void submit(List<GroupStep> steps) {
    steps.forEach(step -> results.add(step.result()));
    pendingResponses = 1;
    for (int i = 0; i < steps.size(); i++) {
      GroupCommand command = steps.get(i).command();
      if (command != null) {
        pendingResponses++;
        submitted++;
        limit.submit(
            new CommandRequest(requestIdFor(i), actor, command), new GroupResponseHandler(i));
      }
      if (ended) {
        return;
      }
    }
    countDown();
  }

  private RequestId requestIdFor(int group) {
    return new RequestId(id.client(), id.sequence() + group, id.baseRevision(), id.answeredBelow());
  }

  private void countDown() {
    pendingResponses--;
    if (pendingResponses == 0 && !ended) {
      UnaryResponse.send(
          out,
          ApplyGroupsResponse.newBuilder().setRevision(revision).addAllGroups(results).build());
    }
  }

  /** Records the outcome of one group's command. */
  private final class GroupResponseHandler implements ResponseHandler<Outcome> {
    private final int group;

    GroupResponseHandler(int group) {
      this.group = group;
    }

    @Override
    public void onResponse(Outcome outcome) {
      AppliedGroup.Builder result = results.get(group).toBuilder();
      if (outcome instanceof Outcome.Applied applied) {
        revision = Math.max(revision, applied.revision());
        results.set(group, result.setSpecRevision(GroupUpdate.specRevision(applied)).build());
      } else if (outcome instanceof Outcome.Rejected rejected) {
        results.set(group, refused(result, rejected));
      }
      countDown();
    }

    /**
     * Fails the whole request. The client can retry it safely, because completed changes are not
     * applied twice. If more than one command was submitted, the outcome is reported as unknown,
     * since the others may have been applied.
     */
    @Override
    public void onFailure(RequestFailure why) {
      if (!ended) {
        ended = true;
        out.onError(GrpcErrors.of(submitted > 1 ? new RequestFailure.OutcomeUnknown() : why));
      }
    }
  }
}
