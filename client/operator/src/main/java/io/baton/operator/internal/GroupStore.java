package io.baton.operator.internal;

import io.baton.files.internal.GroupKey;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupToApply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Reads and writes the groups that the cluster stores. Its methods block and fail like those of
 * {@link ClusterClient}.
 */
public final class GroupStore {
  /**
   * The highest feature level whose group settings this client knows. A coordinator does not let a
   * client reset a setting of a higher level by omitting it.
   */
  public static final int CLIENT_LEVEL =
      Arrays.stream(GroupKey.values()).mapToInt(GroupKey::level).max().orElseThrow();

  /**
   * The maximum number of groups in one request. Coordinators accept up to 500 groups and 256 KB.
   */
  private static final int MAX_BATCH_GROUPS = 250;

  private static final int MAX_BATCH_BYTES = 150_000;

  private final ClusterClient cluster;
  private final Actor actor;

  /** Creates a store whose changes are attributed to the given actor. */
  public GroupStore(ClusterClient cluster, Actor actor) {
    this.cluster = cluster;
    this.actor = actor;
  }

  /** Returns the current state of a group, or empty if the group does not exist. */
  public Optional<Group> find(String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    try {
      return Optional.of(cluster.read(false, stub -> stub.getGroup(request)).getGroup());
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.NOT_FOUND) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** Determines whether {@code apply} changes anything. */
  public enum Mode {
    /**
     * Validates each group and reports what the result would be. The expected revision is ignored.
     */
    TRY,
    /** Stores each group, unless it has changed since the expected revision. */
    STORE
  }

  /**
   * Creates or updates groups, or only reports what the result would be.
   *
   * @param onResult receives each group's result as soon as it is available, in the order of {@code
   *     groups}
   * @throws CommandFailure if a request fails; groups whose results were not delivered may not have
   *     been applied
   */
  public void apply(
      List<GroupToApply> groups, Mode mode, BiConsumer<GroupToApply, AppliedGroup> onResult) {
    for (List<GroupToApply> batch : batches(groups)) {
      List<AppliedGroup> results = apply(batch, mode);
      for (int i = 0; i < batch.size(); i++) {
        onResult.accept(batch.get(i), results.get(i));
      }
    }
  }

  /** Returns the exit code for a group that was rejected with the given error. */
  public static ExitCode exitCode(ErrorDetail refusal) {
    return switch (refusal.getCode()) {
      case ERROR_CODE_INVALID -> ExitCode.USAGE;
      case ERROR_CODE_NOT_FOUND -> ExitCode.NOT_FOUND;
      case ERROR_CODE_ALREADY_EXISTS, ERROR_CODE_CONFLICT, ERROR_CODE_PRECONDITION ->
          ExitCode.PRECONDITION;
      default -> ExitCode.FAILED;
    };
  }

  private List<AppliedGroup> apply(List<GroupToApply> batch, Mode mode) {
    ApplyGroupsRequest request =
        ApplyGroupsRequest.newBuilder()
            .setActor(actor)
            .addAllGroups(batch)
            .setClientLevel(CLIENT_LEVEL)
            .setValidateOnly(mode == Mode.TRY)
            .build();
    return send(request).getGroupsList();
  }

  private ApplyGroupsResponse send(ApplyGroupsRequest request) {
    return request.getValidateOnly()
        ? cluster.dryRun((stub, id) -> stub.applyGroups(request.toBuilder().setId(id).build()))
        : cluster.commands(
            request.getGroupsCount(),
            (stub, id) -> stub.applyGroups(request.toBuilder().setId(id).build()));
  }

  private static List<List<GroupToApply>> batches(List<GroupToApply> groups) {
    List<List<GroupToApply>> batches = new ArrayList<>();
    int bytes = MAX_BATCH_BYTES;
    for (GroupToApply group : groups) {
      int size = group.getSerializedSize();
      if (bytes + size > MAX_BATCH_BYTES
          || batches.get(batches.size() - 1).size() == MAX_BATCH_GROUPS) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.get(batches.size() - 1).add(group);
      bytes += size;
    }
    return batches;
  }
}
