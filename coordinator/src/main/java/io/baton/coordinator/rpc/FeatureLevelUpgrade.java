package io.baton.coordinator.rpc;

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
 * Raises the cluster's feature level after every coordinator has confirmed that it supports the new level. A coordinator without that support would exit at the first log entry of the new level.
 */
final class FeatureLevelUpgrade {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final VoterChanges membership;

  FeatureLevelUpgrade(CoordinatorApi api, CoreQueue core, VoterChanges membership) {
    this.api = api;
    this.core = core;
    this.membership = membership;
  }

  private record PresentLevel(int level, List<CoordinatorInfo> coordinators) {}

  /**
   * Handles the request. It begins with a linearizable read, which fails unless this coordinator is the leader.
   */
  void raise(RaiseLevelRequest request, StreamObserver<RaiseLevelResponse> out) {
    Actor actor = RequestCodec.actor(request.getActor());
    boolean taken =
        core.offer(
            () ->
                api.read(
                    true,
                    FeatureLevelUpgrade::present,
                    UnaryResponse.then(
                        out, present -> ask(present, actor, request.getValidateOnly(), out))));
    if (!taken) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private static PresentLevel present(StateView view) {
    List<CoordinatorInfo> coordinators =
        view.state().coordinators().values().stream().filter(c -> !c.retired()).toList();
    return new PresentLevel(view.state().cluster().featureLevel(), coordinators);
  }

  private void ask(
      PresentLevel present, Actor actor, boolean only, StreamObserver<RaiseLevelResponse> out) {
    CompletableFuture<Void> unused =
        membership
            .levels(present.coordinators())
            .thenAcceptAsync(
                known -> {
                  if (only || present.level() == FeatureLevel.LATEST) {
                    UnaryResponse.send(out, response(present.level(), known));
                  } else {
                    raise(present.level(), known, actor, out);
                  }
                },
                core);
  }

  private void raise(
      int level,
      SortedMap<String, Integer> known,
      Actor actor,
      StreamObserver<RaiseLevelResponse> out) {
    int possible = possible(known);
    if (possible <= level) {
      out.onError(GrpcErrors.of(behind(level, known)));
      return;
    }
    ClusterCommand.RaiseLevel command =
        new ClusterCommand.RaiseLevel(possible, FeatureLevel.version(possible));
    api.submit(
        new CommandRequest(null, actor, command),
        UnaryResponse.applied(out, applied -> UnaryResponse.send(out, response(possible, known))));
  }

  private static int possible(SortedMap<String, Integer> known) {
    return known.values().stream().mapToInt(Integer::intValue).min().orElse(0);
  }

  private static Outcome.Rejected behind(int level, SortedMap<String, Integer> known) {
    String who =
        known.entrySet().stream()
            .filter(each -> each.getValue() <= level)
            .map(
                each ->
                    each.getValue() == 0
                        ? each.getKey() + " did not respond"
                        : each.getKey() + " supports only level " + each.getValue())
            .collect(Collectors.joining(", "));
    return new Outcome.Rejected(
        Outcome.Code.PRECONDITION,
        "level",
        "cannot raise the feature level above %d until every coordinator supports the next level: %s".formatted(level, who));
  }

  private static RaiseLevelResponse response(int level, SortedMap<String, Integer> known) {
    RaiseLevelResponse.Builder response =
        RaiseLevelResponse.newBuilder().setLevel(level).setPossible(possible(known));
    known.forEach(
        (id, highest) ->
            response.addCoordinators(
                KnownLevel.newBuilder().setCoordinatorId(id).setLevel(highest)));
    return response.build();
  }
}
