package io.baton.coordinator.rpc.admin;

import static io.baton.coordinator.rpc.auth.AuthInterceptor.scope;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.load.QueryQueue;
import io.baton.coordinator.rpc.query.ClusterQueries;
import io.baton.coordinator.rpc.query.GroupQueries;
import io.baton.coordinator.rpc.query.MoveQueries;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The parts of one coordinator that admin calls use. Its methods are called on a gRPC thread. */
record AdminBackend(
    QueryQueue api,
    CoreQueue core,
    ClusterQueries cluster,
    GrowthLimit limit,
    CoordinatorChanges coordinators,
    FeatureLevelUpgrade levelUpgrade,
    DrainPreviews drainPreviews,
    MoveQueries moves,
    StateHashes stateHashes) {

  /** Returns the group queries for the caller. */
  GroupQueries groups() {
    return new GroupQueries(cluster.specWarnings(), cluster.survival(), scope());
  }

  /** Queues work for the core thread, or fails the call if the queue is full. */
  void enqueue(StreamObserver<?> out, Runnable work) {
    if (!core.offer(work)) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  <A> void read(boolean local, Function<StateView, A> query, StreamObserver<A> out) {
    read(local, query, out, UnaryResponse.to(out));
  }

  <T> void read(
      boolean local,
      Function<StateView, T> query,
      StreamObserver<?> out,
      ResponseHandler<T> reply) {
    String client = AuthInterceptor.client();
    BooleanSupplier confirmation = AuthInterceptor.confirmation();
    Function<StateView, T> confirmed =
        view -> {
          // The accounts may have changed during the wait. A denied call drops its response.
          var _ = confirmation.getAsBoolean();
          return query.apply(view);
        };
    enqueue(out, () -> api.readInTurn(client, !local, confirmed, reply));
  }

  /** Runs a query whose result is empty if the group does not exist. */
  <A> void readGroup(
      boolean local, String group, Function<StateView, Optional<A>> query, StreamObserver<A> out) {
    read(local, query, out, UnaryResponse.found(out, "group", group));
  }

  /** Submits a command. The response is built on the core thread. */
  <A> void submit(
      CommandRequest request, Function<Outcome.Applied, A> response, StreamObserver<A> out) {
    ResponseHandler<Outcome> reply =
        UnaryResponse.applied(out, applied -> UnaryResponse.send(out, response.apply(applied)));
    enqueue(out, () -> limit.submit(request, reply));
  }
}
