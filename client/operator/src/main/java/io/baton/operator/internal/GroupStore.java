package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ApplyGroupsResponse;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Groups as the cluster stores them; blocks as {@link ClusterClient} does. */
public final class GroupStore {
  private static final String WHOLE_SPECS = "whole-specs";
  private static final String APPLY_GROUPS = "apply-groups";

  /** Of a request; coordinators take 500 groups and 256 KB. */
  private static final int MOST_GROUPS = 250;

  private static final int MOST_BYTES = 150_000;

  private final ClusterClient cluster;
  private final Actor actor;

  /** Stores in the name of an actor. */
  public GroupStore(ClusterClient cluster, Actor actor) {
    this.cluster = cluster;
    this.actor = actor;
  }

  /** The group as it is now; empty where there is none. */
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

  /** All groups as they are now, by name. */
  public Map<String, Group> all() {
    Map<String, Group> all = new HashMap<>();
    Pagination.all(
        page -> {
          ListGroupsRequest request = ListGroupsRequest.newBuilder().setPage(page).build();
          ListGroupsResponse reply = cluster.read(false, stub -> stub.listGroups(request));
          reply.getGroupsList().forEach(group -> all.put(group.getName(), group));
          return reply.getNext();
        });
    return all;
  }

  /** Whether anything is stored. */
  public enum Mode {
    /** Says what would become of each group, whatever revision is named. */
    TRY,
    /** Stores each group, unless somebody has changed it since that revision. */
    STORE
  }

  /**
   * Makes groups what they are to be, or says what would come of it.
   *
   * @param known takes each group's result, in their order, as soon as it is known
   * @throws CommandFailure nobody answers; what {@code known} has not taken may not be done
   */
  public void apply(
      List<GroupToApply> groups, Mode mode, BiConsumer<GroupToApply, AppliedGroup> known) {
    FeatureLevels.requireSupportFor(groups.stream().map(GroupToApply::getSpec).toList(), cluster);
    HelloResponse hello = cluster.hello();
    if (!hello.getFeaturesList().contains(APPLY_GROUPS)) {
      insistOnWholeSpecs(hello);
      LegacyGroupUpdates each = new LegacyGroupUpdates(this, cluster, actor, mode);
      groups.forEach(group -> known.accept(group, each.apply(group)));
      return;
    }
    for (List<GroupToApply> part : parts(groups)) {
      List<AppliedGroup> results = apply(part, mode);
      for (int i = 0; i < part.size(); i++) {
        known.accept(part.get(i), results.get(i));
      }
    }
  }

  /** How a run ends whose group was refused so. */
  public static ExitCode code(ErrorDetail refusal) {
    return switch (refusal.getCode()) {
      case ERROR_CODE_INVALID -> ExitCode.USAGE;
      case ERROR_CODE_NOT_FOUND -> ExitCode.NOT_FOUND;
      case ERROR_CODE_ALREADY_EXISTS, ERROR_CODE_CONFLICT, ERROR_CODE_PRECONDITION ->
          ExitCode.PRECONDITION;
      default -> ExitCode.FAILED;
    };
  }

  private List<AppliedGroup> apply(List<GroupToApply> part, Mode mode) {
    ApplyGroupsRequest request =
        ApplyGroupsRequest.newBuilder()
            .setActor(actor)
            .addAllGroups(part)
            .setValidateOnly(mode == Mode.TRY)
            .build();
    try {
      return send(request).getGroupsList();
    } catch (CommandFailure failure) {
      if (!failure.isUnknownRequest()) {
        throw failure;
      }
      // While a cluster is upgraded, the leader may be older than who has said hello.
      LegacyGroupUpdates each = new LegacyGroupUpdates(this, cluster, actor, mode);
      return part.stream().map(each::apply).toList();
    }
  }

  private ApplyGroupsResponse send(ApplyGroupsRequest request) {
    return request.getValidateOnly()
        ? cluster.trial((stub, id) -> stub.applyGroups(request.toBuilder().setId(id).build()))
        : cluster.commands(
            request.getGroupsCount(),
            (stub, id) -> stub.applyGroups(request.toBuilder().setId(id).build()));
  }

  private static List<List<GroupToApply>> parts(List<GroupToApply> groups) {
    List<List<GroupToApply>> parts = new ArrayList<>();
    int bytes = MOST_BYTES;
    for (GroupToApply group : groups) {
      int size = group.getSerializedSize();
      if (bytes + size > MOST_BYTES || parts.get(parts.size() - 1).size() == MOST_GROUPS) {
        parts.add(new ArrayList<>());
        bytes = 0;
      }
      parts.get(parts.size() - 1).add(group);
      bytes += size;
    }
    return parts;
  }

  /** An older coordinator would not see that a spec is only to be tried, or replaced as a whole. */
  private static void insistOnWholeSpecs(HelloResponse hello) {
    if (!hello.getFeaturesList().contains(WHOLE_SPECS)) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "coordinator "
              + hello.getCoordinatorId()
              + " is of version "
              + hello.getVersion()
              + ", which takes no specs from files: upgrade the coordinators first");
    }
  }
}
