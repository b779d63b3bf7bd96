package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.rpc.codec.DrainImpact;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.policy.DrainForecast;
import io.baton.proto.v1.DryRunResult;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;

/**
 * Serves the dry run of a drain. The prediction can take seconds in a large cluster, so it runs off
 * the core thread, and only a few run at a time. Thread-safe.
 */
final class DrainPreviews {
  private static final int MAX_RUNNING = 2;

  private final CoordinatorApi api;
  private final Semaphore running = new Semaphore(MAX_RUNNING);

  DrainPreviews(CoordinatorApi api) {
    this.api = api;
  }

  /** Completes the call. Must be called on the core thread. */
  void preview(Name target, Command drain, StreamObserver<DryRunResult> out) {
    api.read(
        true,
        view -> start(view.state(), target, drain, out),
        UnaryResponse.<Runnable>then(out, Runnable::run));
  }

  /** Reads the state, and returns the step that responds. */
  private Runnable start(
      ClusterState state, Name target, Command drain, StreamObserver<DryRunResult> out) {
    Outcome.Rejected why = StateMachine.rejectionOf(state, drain);
    if (why != null) {
      return why.code() == Outcome.Code.PRECONDITION
          ? () ->
              UnaryResponse.send(out, DryRunResult.newBuilder().setSummary(why.message()).build())
          : () -> out.onError(GrpcErrors.of(why));
    }
    if (!running.tryAcquire()) {
      return () -> out.onError(GrpcErrors.overloaded());
    }
    DrainForecast forecast = new DrainForecast(state, drain);
    return () -> ForkJoinPool.commonPool().execute(() -> respond(target, forecast, out));
  }

  private void respond(Name target, DrainForecast forecast, StreamObserver<DryRunResult> out) {
    DryRunResult result;
    try {
      result = DrainImpact.of(target, forecast.run());
    } catch (RuntimeException e) {
      out.onError(
          Status.INTERNAL.withDescription("cannot predict the drain: " + e).asRuntimeException());
      return;
    } finally {
      running.release();
    }
    UnaryResponse.send(out, result);
  }
}
