package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.proto.v1.GetStatusResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Adds the hash of the state to a status. That can take seconds in a large cluster, so the core
 * thread only collects the immutable entities. Another thread hashes them, for one call at a time.
 * Thread-safe.
 */
final class StateHashes {
  private final Function<Stream<Entity>, String> hash;
  private final Semaphore running = new Semaphore(1);
  private final MinIntervalLimiter limiter =
      new MinIntervalLimiter(Duration.ofSeconds(1), System::nanoTime);

  StateHashes(Function<Stream<Entity>, String> hash) {
    this.hash = hash;
  }

  /**
   * Serves a status with its hash, or fails the call as overloaded.
   *
   * @param read reads the status. It passes the state through its first argument, and responds to
   *     its second.
   */
  void serve(
      StreamObserver<GetStatusResponse> out,
      BiConsumer<UnaryOperator<StateView>, StreamObserver<GetStatusResponse>> read) {
    if (limiter.tryAcquire()) {
      Call call = new Call(out);
      read.accept(call::capture, call);
    } else {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private final class Call implements StreamObserver<GetStatusResponse> {
    private final StreamObserver<GetStatusResponse> out;
    private List<Entity> entities = List.of();

    Call(StreamObserver<GetStatusResponse> out) {
      this.out = out;
    }

    StateView capture(StateView view) {
      entities = view.state().entities().toList();
      return view;
    }

    @Override
    public void onNext(GetStatusResponse status) {
      if (running.tryAcquire()) {
        DaemonThreads.named("baton-state-hash").newThread(() -> respond(status)).start();
      } else {
        out.onError(GrpcErrors.overloaded());
      }
    }

    private void respond(GetStatusResponse status) {
      String result;
      try {
        result = hash.apply(entities.stream());
      } catch (RuntimeException e) {
        out.onError(
            Status.INTERNAL.withDescription("cannot hash the state: " + e).asRuntimeException());
        return;
      } finally {
        entities = List.of();
        running.release();
      }
      UnaryResponse.send(out, status.toBuilder().setStateHash(result).build());
    }

    @Override
    public void onError(Throwable failure) {
      out.onError(failure);
    }

    /** Does nothing, because the call is complete only once it has its hash. */
    @Override
    public void onCompleted() {}
  }
}
