package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.codec.RequestCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.proto.v1.KnownLevel;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Raises the cluster's feature level after every coordinator has confirmed that it supports the new
 * level. A coordinator without that support would exit at the first log entry of the new level.
 */
final class FeatureLevelUpgrade {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final VoterChanges voterChanges;

  FeatureLevelUpgrade(CoordinatorApi api, CoreQueue core, VoterChanges voterChanges) {
    this.api = api;
    this.core = core;
    this.voterChanges = voterChanges;
  }

  private record CurrentLevel(int level, List<CoordinatorInfo> coordinators) {}

  /**
   * Handles the request. It begins with a linearizable read, which fails unless this coordinator is
   * the leader.
   */
  void raise(RaiseLevelRequest request, StreamObserver<RaiseLevelResponse> out) {
    Actor actor = RequestCodec.actor(request.getActor());
    boolean queued =
        core.offer(() ->
            api.read(
                true,
                FeatureLevelUpgrade::current,
                UnaryResponse.then(
                    out,
                    current ->
                        querySupportedLevels(current, actor, request.getValidateOnly(), out))));
    if (!queued) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private static CurrentLevel current(StateView view) {
    List<CoordinatorInfo> coordinators =
        view.state().coordinators().values().stream().filter(c -> !c.retired()).toList();
    return new CurrentLevel(view.state().cluster().featureLevel(), coordinators);
  }

  private void querySupportedLevels(
      CurrentLevel current,
      Actor actor,
      boolean validateOnly,
      StreamObserver<RaiseLevelResponse> out) {
    CompletableFuture<Void> _ =
        voterChanges
            .supportedLevels(current.coordinators())
            .thenAcceptAsync(
                supportedLevels -> {
                  if (validateOnly || current.level() == FeatureLevel.LATEST) {
                    UnaryResponse.send(out, response(current.level(), supportedLevels));
                  } else {
                    raise(current.level(), supportedLevels, actor, out);
                  }
                },
                core);
  }

  private void raise(
      int level,
      SortedMap<String, Integer> supportedLevels,
      Actor actor,
      StreamObserver<RaiseLevelResponse> out) {
    int highestCommonLevel = highestCommonLevel(supportedLevels);
    if (highestCommonLevel <= level) {
      out.onError(GrpcErrors.of(unsupportedLevel(level, supportedLevels)));
      return;
    }
    ClusterCommand.RaiseLevel command =
        new ClusterCommand.RaiseLevel(highestCommonLevel, FeatureLevel.version(highestCommonLevel));
    api.submit(
        new CommandRequest(null, actor, command),
        UnaryResponse.applied(
            out,
            applied -> UnaryResponse.send(out, response(highestCommonLevel, supportedLevels))));
  }

  private static int highestCommonLevel(SortedMap<String, Integer> supportedLevels) {
    return supportedLevels.values().stream().mapToInt(Integer::intValue).min().orElse(0);
  }

  private static Outcome.Rejected unsupportedLevel(
      int level, SortedMap<String, Integer> supportedLevels) {
    String blockers =
        supportedLevels.entrySet().stream()
            .filter(each -> each.getValue() <= level)
            .map(each ->
                each.getValue() == 0
                    ? each.getKey() + " did not respond"
                    : each.getKey() + " supports only level " + each.getValue())
            .collect(Collectors.joining(", "));
    return new Outcome.Rejected(
        Outcome.Code.PRECONDITION,
        "level",
        "cannot raise the feature level above %d until every coordinator supports the next level: %s"
            .formatted(level, blockers));
  }

  private static RaiseLevelResponse response(
      int level, SortedMap<String, Integer> supportedLevels) {
    RaiseLevelResponse.Builder response =
        RaiseLevelResponse.newBuilder()
            .setLevel(level)
            .setPossible(highestCommonLevel(supportedLevels));
    supportedLevels.forEach((id, highest) ->
        response.addCoordinators(KnownLevel.newBuilder().setCoordinatorId(id).setLevel(highest)));
    return response.build();
  }
}
