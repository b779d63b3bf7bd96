package io.baton.agent.internal.port;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.PeerServiceGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends promise requests to other members. A request times out quickly and is not retried here,
 * because the protocol core sends new ones periodically.
 */
public final class PeerRequester {
  /** Half the duration of a promise. A later response would be of little use. */
  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * The silence after which a request gets a new connection. Requests go out twice per second, so
   * one of them has then had no response, and the last promise still leaves time for a handshake.
   */
  private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

  private final CoordinatorChannels channels;
  private final AsyncLog log;
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  public PeerRequester(CoordinatorChannels channels, AsyncLog log) {
    this.channels = channels;
    this.log = log;
  }

  /** Sends a request without blocking. The callback receives the response, if one arrives. */
  public void requestPromise(
      PeerMember peer, PromiseRequest request, Consumer<PromiseResponse> onResponse) {
    String peerLabel = "group=" + request.group() + " peer=" + peer.member() + "@" + peer.address();
    channels.reconnect(peer.address(), SILENCE_NANOS);
    PeerServiceGrpc.newStub(channels.channelTo(peer.address()))
        .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .agree(
            AgreeRequest.newBuilder()
                .setClusterId(request.clusterId())
                .setGroup(request.group())
                .setMember(request.member())
                .setEpoch(request.epoch())
                .setPeer(request.peer())
                .setIncarnation(request.incarnation())
                .build(),
            new StreamObserver<>() {
              @Override
              public void onNext(AgreeResponse response) {
                logRefusal(peerLabel, response.getRefusal());
                onResponse.accept(
                    new PromiseResponse(
                        response.getPromisedMillis(),
                        response.getRefusal(),
                        response.getPermitsRestart()));
              }

              @Override
              public void onError(Throwable failure) {
                logRefusal(peerLabel, Status.fromThrowable(failure).getCode().name());
              }

              @Override
              public void onCompleted() {}
            });
  }

  /** Logs a peer's refusal, unless the reason is the same as last time. */
  private void logRefusal(String peerLabel, String refusal) {
    if (refusal.isEmpty()) {
      refusals.remove(peerLabel);
    } else if (!refusal.equals(refusals.put(peerLabel, refusal))) {
      log.warnOfOutage(peerLabel + " did not promise to stay passive: " + refusal);
    }
  }
}
