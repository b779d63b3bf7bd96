package io.baton.coordinator.rpc;

import io.baton.coordinator.service.Api;
import io.baton.coordinator.service.Membership;
import io.baton.coordinator.service.View;
import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.ClusterCommand;
import io.baton.coordinator.state.Coordinator;
import io.baton.coordinator.state.FeatureLevel;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
import io.baton.proto.v1.KnownLevel;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Raises the cluster's feature level, once every coordinator has said that it knows the next:
 * whoever didn't would end at the first entry of the new level.
 */
final class LevelRaise {
  private final Api api;
  private final CoreQueue core;
  private final Membership membership;

  LevelRaise(Api api, CoreQueue core, Membership membership) {
    this.api = api;
    this.core = core;
    this.membership = membership;
  }

  private record PresentLevel(int level, List<Coordinator> coordinators) {}

  /** A linearizable read first finds out whether this one leads. */
  void raise(RaiseLevelRequest request, StreamObserver<RaiseLevelResponse> out) {
    Actor actor = RequestCodec.actor(request.getActor());
    boolean taken =
        core.offer(
            () ->
                api.read(
                    true,
                    LevelRaise::present,
                    Answer.then(
                        out, present -> ask(present, actor, request.getValidateOnly(), out))));
    if (!taken) {
      out.onError(Errors.overloaded());
    }
  }

  private static PresentLevel present(View view) {
    List<Coordinator> coordinators =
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
                    Answer.send(out, response(present.level(), known));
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
      out.onError(Errors.of(behind(level, known)));
      return;
    }
    ClusterCommand.RaiseLevel command =
        new ClusterCommand.RaiseLevel(possible, FeatureLevel.version(possible));
    api.submit(
        new Request(null, actor, command),
        Answer.applied(out, applied -> Answer.send(out, response(possible, known))));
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
                        ? each.getKey() + " does not answer"
                        : each.getKey() + " knows level " + each.getValue())
            .collect(Collectors.joining(", "));
    return new Outcome.Rejected(
        Outcome.Code.PRECONDITION,
        "level",
        "is %d and can't be raised before every coordinator knows the next: %s"
            .formatted(level, who));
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
