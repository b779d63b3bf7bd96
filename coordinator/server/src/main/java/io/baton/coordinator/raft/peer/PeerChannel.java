package io.baton.coordinator.raft.peer;

import io.baton.coordinator.service.Ticker;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Owns the channel to one port of another coordinator. A call gets a new connection if the current
 * one has failed, or has been silent for longer than the call tolerates. Calls in flight, such as a
 * snapshot transfer, stay on the old connection. Thread-safe, and never blocks.
 */
public final class PeerChannel {
  /** The calls that need neither the peer's disk nor its core thread, so their silence counts. */
  public enum Probe {
    VOTE,
    HEALTH_CHECK
  }

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long VOTE_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final ManagedChannel channel;
  private final Ticker ticker;
  private final Map<Probe, Long> waitingSinceNanos = new EnumMap<>(Probe.class);

  /** Each doubles the silence that votes tolerate: a slow peer gains nothing from a handshake. */
  private int replacements;

  public PeerChannel(ManagedChannel channel, Ticker ticker) {
    this.channel = channel;
    this.ticker = ticker;
  }

  /** Sends a probe. The callback gets the response or null, and runs on a transport thread. */
  public <Q, A> void send(
      Probe probe, MethodDescriptor<Q, A> method, Q request, BiConsumer<@Nullable A, Status> done) {
    CallOptions options =
        CallOptions.DEFAULT
            .withExecutor(Runnable::run)
            .withDeadlineAfter(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    ClientCalls.asyncUnaryCall(
        forCall(probe).newCall(method, options),
        request,
        new StreamObserver<>() {
          private @Nullable A response;

          @Override
          public void onNext(A received) {
            response = received;
          }

          @Override
          public void onError(Throwable error) {
            done.accept(null, onEnded(Status.fromThrowable(error)));
          }

          @Override
          public void onCompleted() {
            done.accept(response, onEnded(Status.OK));
          }
        });
  }

  /** Returns the channel for a probe, or with null for a call that tolerates any silence. */
  Channel forCall(@Nullable Probe probe) {
    ConnectivityState state = channel.getState(false);
    // After a failure, gRPC would fail all calls until it reconnects, with growing backoff.
    if ((probe != null && isSilent(probe, state == ConnectivityState.READY))
        || state == ConnectivityState.TRANSIENT_FAILURE) {
      channel.enterIdle();
    }
    return channel;
  }

  /**
   * Runs the action once no earlier connection failure can fail a new call. gRPC fails a call
   * before it publishes the channel's state, and may leave a reset to another thread.
   */
  void afterReset(Runnable action) {
    afterPendingChanges(() -> {
      var _ = forCall(null);
      afterPendingChanges(action);
    });
  }

  /** The callback queues behind those changes, and is then due in any state of an open channel. */
  private void afterPendingChanges(Runnable action) {
    if (channel.isShutdown()) {
      action.run();
    } else {
      channel.notifyWhenStateChanged(ConnectivityState.SHUTDOWN, action);
    }
  }

  private synchronized boolean isSilent(Probe probe, boolean connected) {
    long now = ticker.nanos();
    if (probe == Probe.VOTE && !connected) {
      // A handshake needs several round trips, so it gets as much time as a health check.
      waitingSinceNanos.put(probe, now);
      return isSilent(Probe.HEALTH_CHECK, false);
    }
    long limit = probe == Probe.VOTE ? VOTE_SILENCE_NANOS << replacements : TIMEOUT_NANOS;
    boolean silent = now - waitingSinceNanos.getOrDefault(probe, now) > limit;
    if (silent || !waitingSinceNanos.containsKey(probe)) {
      waitingSinceNanos.put(probe, now);
    }
    if (silent && probe == Probe.VOTE) {
      replacements = Math.min(replacements + 1, 3);
    }
    return silent;
  }

  private synchronized Status onEnded(Status status) {
    if (status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
      waitingSinceNanos.clear();
      replacements = 0;
    }
    return status;
  }

  void close() {
    channel.shutdownNow();
  }
}
