package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Applies groups one at a time, for coordinators of version 0.1, which do not support the batch
 * request.
 */
final class LegacyGroupUpdates {
  private final GroupStore store;
  private final ClusterClient cluster;
  private final Actor actor;
  private final boolean validateOnly;

  LegacyGroupUpdates(GroupStore store, ClusterClient cluster, Actor actor, GroupStore.Mode mode) {
    this.store = store;
    this.cluster = cluster;
    this.actor = actor;
    this.validateOnly = mode == GroupStore.Mode.TRY;
  }

  AppliedGroup apply(GroupToApply group) {
    AppliedGroup.Builder result = AppliedGroup.newBuilder();
    try {
      Optional<Group> existing = validateOnly ? store.find(group.getName()) : Optional.empty();
      existing.ifPresent(
          before -> result.setBefore(before.getSpec()).setSpecRevision(before.getSpecRevision()));
      boolean creates = validateOnly ? existing.isEmpty() : group.getIfRevision() == 0;
      Group after = creates ? create(group) : update(group, result.getSpecRevision());
      return result
          .setAfter(after.getSpec())
          .setSpecRevision(validateOnly ? result.getSpecRevision() : after.getSpecRevision())
          .addAllWarnings(after.getWarningsList())
          .build();
    } catch (CommandFailure failure) {
      CommandFailure.Refusal refusal =
          failure
              .refusal()
              .filter(any -> failure.code() != ExitCode.NOT_FOUND)
              .orElseThrow(() -> failure);
      return result
          .setRefusal(
              ErrorDetail.newBuilder()
                  .setCode(
                      failure.code() == ExitCode.USAGE
                          ? ErrorCode.ERROR_CODE_INVALID
                          : ErrorCode.ERROR_CODE_PRECONDITION)
                  .setField(refusal.field())
                  .setMessage(refusal.message()))
          .build();
    }
  }

  private Group create(GroupToApply group) {
    CreateGroupRequest create =
        CreateGroupRequest.newBuilder()
            .setActor(actor)
            .setName(group.getName())
            .setSpec(group.getSpec())
            .setValidateOnly(validateOnly)
            .build();
    return send((stub, id) -> stub.createGroup(create.toBuilder().setId(id).build())).getGroup();
  }

  private Group update(GroupToApply group, long revision) {
    UpdateGroupRequest update =
        UpdateGroupRequest.newBuilder()
            .setActor(actor)
            .setName(group.getName())
            .setSpec(group.getSpec())
            .setReplace(true)
            .setClientLevel(FeatureLevels.KNOWN)
            .setIfRevision(validateOnly ? revision : group.getIfRevision())
            .setValidateOnly(validateOnly)
            .build();
    return send((stub, id) -> stub.updateGroup(update.toBuilder().setId(id).build())).getGroup();
  }

  private <T> T send(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    return validateOnly ? cluster.dryRun(request) : cluster.command(request);
  }
}
