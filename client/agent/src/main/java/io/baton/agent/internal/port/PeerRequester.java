package io.baton.agent.internal.port;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.Peer;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.PeerServiceGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Sends promise requests to other members. A request times out quickly and is not retried here, because the protocol core sends new ones periodically.
 */
public final class PeerRequester {
  /**
   * Half the duration of a promise. A later response would be of little use.
   */
  private static final long PATIENCE_MILLIS = 1_000;

  private final CoordinatorChannels channels;
  private final AsyncLog log;
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  public PeerRequester(CoordinatorChannels channels, AsyncLog log) {
    this.channels = channels;
    this.log = log;
  }

  /**
   * Sends a request without blocking. If a response arrives, the callback receives the promised milliseconds.
   */
  public void ask(Peer peer, PromiseRequest ask, LongConsumer promised) {
    String whom = "group=" + ask.group() + " peer=" + peer.member() + "@" + peer.address();
    PeerServiceGrpc.newStub(channels.to(peer.address()))
        .withDeadlineAfter(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
        .agree(
            AgreeRequest.newBuilder()
                .setClusterId(ask.clusterId())
                .setGroup(ask.group())
                .setMember(ask.member())
                .setEpoch(ask.epoch())
                .setPeer(ask.peer())
                .setIncarnation(ask.incarnation())
                .build(),
            new StreamObserver<>() {
              @Override
              public void onNext(AgreeResponse response) {
                said(whom, response.getRefusal());
                promised.accept(response.getPromisedMillis());
              }

              @Override
              public void onError(Throwable failure) {
                said(whom, Status.fromThrowable(failure).getCode().name());
              }

              @Override
              public void onCompleted() {}
            });
  }

  /**
   * Logs a peer's refusal, unless the reason is the same as last time.
   */
  private void said(String whom, String refusal) {
    if (refusal.isEmpty()) {
      refusals.remove(whom);
    } else if (!refusal.equals(refusals.put(whom, refusal))) {
      log.warn(whom + " did not promise to stay passive: " + refusal);
    }
  }
}
