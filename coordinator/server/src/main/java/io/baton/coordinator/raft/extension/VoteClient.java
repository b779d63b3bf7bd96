package io.baton.coordinator.raft.extension;

import io.baton.coordinator.service.extension.VoterRequest;
import io.baton.internal.v1.ExtensionVotesGrpc;
import io.baton.internal.v1.VoteResponse;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends requests to one other voter, and replaces a connection that is silent. Thread-safe. */
final class VoteClient {
  private static final long TIMEOUT_SECONDS = 5;
  private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private boolean waiting;
  private long waitingSinceNanos;
  private int reconnects;

  void send(
      ManagedChannel channel,
      String voter,
      List<? extends VoterRequest> requests,
      Consumer<BitSet> onResponse) {
    if (needsNewConnection(channel.getState(false) == ConnectivityState.READY)) {
      channel.enterIdle(); // calls in flight stay on the old connection
    }
    ExtensionVotesGrpc.newStub(channel)
        .withExecutor(Runnable::run)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .vote(
            VoteCodec.encode(voter, requests),
            new StreamObserver<>() {
              private BitSet agreed = new BitSet();

              @Override
              public void onNext(VoteResponse response) {
                agreed = BitSet.valueOf(response.getAgreed().asReadOnlyByteBuffer());
              }

              @Override
              public void onError(Throwable error) {
                if (Status.fromThrowable(error).getCode() != Status.Code.DEADLINE_EXCEEDED) {
                  endSilence();
                }
                onResponse.accept(new BitSet());
              }

              @Override
              public void onCompleted() {
                endSilence();
                onResponse.accept(agreed);
              }
            });
  }

  /**
   * The tolerated silence doubles, because a voter that is only slow gains nothing from a
   * handshake.
   */
  private synchronized boolean needsNewConnection(boolean connected) {
    long now = System.nanoTime();
    boolean silent =
        waiting && connected && now - waitingSinceNanos > (SILENCE_NANOS << reconnects);
    if (silent || !waiting || !connected) {
      waiting = true;
      waitingSinceNanos = now;
    }
    reconnects = silent ? Math.min(reconnects + 1, 3) : reconnects;
    return silent;
  }

  private synchronized void endSilence() {
    waiting = false;
    reconnects = 0;
  }
}
