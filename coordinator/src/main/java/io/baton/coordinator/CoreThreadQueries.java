package io.baton.coordinator;

import io.baton.coordinator.raft.CoordinatorRegistry;
import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.RollbackDetector;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Entity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What the log's side asks of the node, in the shape it asks for it. */
final class CoreThreadQueries {
  private final CoordinatorApi api;
  private final CoreQueue core;

  CoreThreadQueries(CoordinatorApi api, CoreQueue core) {
    this.api = api;
    this.core = core;
  }

  /** Submits a coordinator's own command; fails where it is refused. Any thread. */
  CompletableFuture<Outcome> submit(Command command, Actor actor) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    core.execute(
        () -> api.submit(new CommandRequest(null, actor, command), ResponseHandler.into(outcome)));
    return outcome;
  }

  /** What the applied state knows of a coordinator; fails where too much waits. Any thread. */
  CompletableFuture<CoordinatorRegistry.Entry> registryEntry(String id) {
    CompletableFuture<CoordinatorRegistry.Entry> entry = new CompletableFuture<>();
    boolean taken =
        core.offer(() -> api.read(false, view -> entry(view, id), ResponseHandler.into(entry)));
    return taken ? entry : CompletableFuture.failedFuture(new IllegalStateException("overloaded"));
  }

  private static CoordinatorRegistry.Entry entry(StateView view, String id) {
    return new CoordinatorRegistry.Entry(
        view.state().revision(),
        view.state().cluster().id(),
        Optional.ofNullable(view.state().coordinators().get(id)));
  }

  /** Another coordinator has applied that revision. Any thread. */
  void witnessed(String coordinator, String clusterId, long revision) {
    core.execute(
        () ->
            RollbackDetector.check(
                api,
                clusterId,
                new ClusterCommand.Witness(revision, List.of("*")),
                "coordinator " + coordinator,
                ResponseHandler.into(new CompletableFuture<>())));
  }

  /** The whole state, for a snapshot. Core thread. */
  Stream<Entity> entities() {
    CompletableFuture<Stream<Entity>> entities = new CompletableFuture<>();
    api.read(false, view -> view.state().unorderedEntities(), ResponseHandler.into(entities));
    return entities.join();
  }
}
