package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.CoordinatorMessageCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Streams leader hints to one client. A slow client receives only the latest hint. Owned by the
 * core thread.
 */
final class LeaderWatchCall {
  private final ServerCallStreamObserver<io.baton.proto.v1.LeaderHint> call;
  private final CoreQueue core;
  private final CoordinatorMessageCodec codec;
  private CoordinatorApi.@Nullable Subscription subscription;
  private @Nullable LeaderHint unsent;
  private boolean ended;

  LeaderWatchCall(
      ServerCallStreamObserver<io.baton.proto.v1.LeaderHint> call,
      CoreQueue core,
      CoordinatorMessageCodec codec) {
    this.call = call;
    this.core = core;
    this.codec = codec;
  }

  /**
   * Starts the watch. Must be called on the gRPC thread before the service method returns, because
   * gRPC does not allow the handlers to be set later.
   */
  void start(CoordinatorApi api) {
    call.setOnCancelHandler(() -> core.execute(this::end));
    call.setOnReadyHandler(() -> core.execute(this::sendUnsent));
    if (!core.offer(() -> subscribe(api))) {
      call.onError(GrpcErrors.overloaded());
    }
  }

  private void subscribe(CoordinatorApi api) {
    if (!ended) {
      subscription = api.watchLeader(this::onLeaderChanged);
    }
  }

  private void onLeaderChanged(LeaderHint hint) {
    unsent = hint;
    sendUnsent();
  }

  private void sendUnsent() {
    LeaderHint hint = unsent;
    if (hint != null && !ended && call.isReady()) {
      unsent = null;
      call.onNext(codec.encode(hint));
    }
  }

  private void end() {
    ended = true;
    if (subscription != null) {
      subscription.cancel();
      subscription = null;
    }
  }
}
