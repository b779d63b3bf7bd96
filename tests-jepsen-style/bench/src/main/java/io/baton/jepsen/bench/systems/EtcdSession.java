package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.GrpcCalls;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An etcd lease with an attached key. The lease is renewed three times per TTL, as etcd's own
 * clients do.
 */
public final class EtcdSession implements AutoCloseable {
  private static final ScheduledExecutorService TIMER =
      Executors.newScheduledThreadPool(
          1,
          task -> {
            Thread thread = new Thread(task, "etcd-keepalive");
            thread.setDaemon(true);
            return thread;
          });

  private final ManagedChannel channel;
  private final long ttlSeconds;
  private volatile @Nullable ScheduledFuture<?> keepalives;
  private volatile boolean lost;

  public EtcdSession(ManagedChannel channel, long ttlSeconds) {
    this.channel = channel;
    this.ttlSeconds = ttlSeconds;
  }

  /** Grants the lease, and starts renewing it. */
  public CompletableFuture<Long> open() {
    return EtcdNodes.lease(channel, ttlSeconds)
        .thenApply(lease -> {
          keepAlive(lease);
          return lease;
        });
  }

  CompletableFuture<?> join() {
    return open()
        .thenCompose(lease ->
            GrpcCalls.response(
                KVGrpc.newFutureStub(channel)
                    .put(EtcdNodes.put(EtcdNodes.key(), 1).toBuilder().setLease(lease).build())));
  }

  private void keepAlive(long lease) {
    StreamObserver<LeaseKeepAliveRequest> stream =
        LeaseGrpc.newStub(channel).leaseKeepAlive(new KeepAliveObserver());
    long pause = TimeUnit.SECONDS.toMillis(ttlSeconds) / 3;
    LeaseKeepAliveRequest request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    keepalives =
        TIMER.scheduleAtFixedRate(
            () -> stream.onNext(request), pause, pause, TimeUnit.MILLISECONDS);
  }

  /** Returns whether the lease has expired. */
  boolean isLost() {
    return lost;
  }

  private final class KeepAliveObserver implements StreamObserver<LeaseKeepAliveResponse> {
    @Override
    public void onNext(LeaseKeepAliveResponse response) {
      lost |= response.getTTL() <= 0;
    }

    @Override
    public void onError(Throwable end) {}

    @Override
    public void onCompleted() {}
  }

  @Override
  public void close() {
    ScheduledFuture<?> running = keepalives;
    if (running != null) {
      running.cancel(false);
    }
    channel.shutdownNow();
  }
}
