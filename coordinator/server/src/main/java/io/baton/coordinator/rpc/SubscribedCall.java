package io.baton.coordinator.rpc;

import io.baton.coordinator.service.CoordinatorApi;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The base class of streaming watch calls. A slow client does not block other work: delivery to it
 * pauses, and resumes at the same position when the client is ready again. Owned by the core
 * thread.
 */
abstract class SubscribedCall<T> {
  private final ServerCallStreamObserver<T> call;
  private final CoreQueue core;
  private CoordinatorApi.@Nullable Subscription subscription;
  private boolean ended;

  /** Set once a delivery has to wait, because gRPC reports every message that it has sent. */
  private final AtomicBoolean waiting = new AtomicBoolean();

  SubscribedCall(ServerCallStreamObserver<T> call, CoreQueue core) {
    this.call = call;
    this.core = core;
  }

  /** Creates the subscription. Called on the core thread. */
  abstract CoordinatorApi.Subscription subscribe(CoordinatorApi api);

  /**
   * Starts the watch. Must be called on the gRPC thread before the service method returns, because
   * gRPC does not allow the handlers to be set later.
   */
  final void start(CoordinatorApi api) {
    call.setOnCancelHandler(() -> core.execute(this::end));
    call.setOnReadyHandler(() -> {
      if (waiting.getAndSet(false)) {
        core.execute(this::resume);
      }
    });
    if (!core.offer(() -> begin(api))) {
      call.onError(GrpcErrors.overloaded());
    }
  }

  private void begin(CoordinatorApi api) {
    if (ended) {
      return;
    }
    subscription = subscribe(api);
    if (ended) {
      end();
    }
  }

  /** Continues the delivery once the client is ready again. */
  void resume() {
    if (subscription != null) {
      subscription.resume();
    }
  }

  private void end() {
    ended = true;
    if (subscription != null) {
      subscription.cancel();
      subscription = null;
    }
  }

  /** Returns whether the client can accept another message. */
  public final boolean isReady() {
    if (ended || call.isReady()) {
      return !ended;
    }
    waiting.set(true);
    return call.isReady(); // It may have become ready before the flag was set.
  }

  /** Sends a message, unless the call has ended. */
  final void send(T message) {
    if (!ended) {
      call.onNext(message);
    }
  }

  /** Fails the call with an error, unless it has already ended. */
  final void fail(StatusRuntimeException error) {
    if (!ended) {
      end();
      call.onError(error);
    }
  }
}
