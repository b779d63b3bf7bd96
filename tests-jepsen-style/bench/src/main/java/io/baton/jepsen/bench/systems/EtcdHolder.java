package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.uptime.Holder;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Holds an etcd lease, and works for one TTL from the sending of each acknowledged keepalive. It
 * favors etcd: an overdue keepalive is repeated on a new connection to the next node, and a new
 * lease counts as the role at once.
 */
final class EtcdHolder implements Holder {
  private static final long GRANT_TIMEOUT_MILLIS = 5_000;
  private static final long RETRY_DELAY_MILLIS = 50;

  private final EtcdNodes nodes;
  private final int ttlMillis;
  private final Thread thread;
  private volatile long lease;
  private volatile long deadlineNanos = System.nanoTime();

  EtcdHolder(EtcdNodes nodes, int ttlMillis) throws InterruptedException {
    this.nodes = nodes;
    this.ttlMillis = ttlMillis;
    int leader = nodes.leader();
    thread = new Thread(() -> run(leader), "etcd-holder");
    thread.start();
  }

  private void run(int firstNode) {
    try {
      for (int node = firstNode; ; node++) {
        ManagedChannel channel = GrpcCalls.channel(nodes.address(node));
        try {
          hold(channel);
        } catch (ExecutionException | TimeoutException unavailable) {
          TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
        } finally {
          channel.shutdownNow();
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void hold(ManagedChannel channel)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      if (lease == 0) {
        lease =
            EtcdNodes.lease(channel, ttlMillis / 1_000)
                .get(GRANT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      }
      long sentNanos = System.nanoTime();
      long seconds =
          ClientCalls.futureUnaryCall(
                  channel.newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT),
                  LeaseKeepAliveRequest.newBuilder().setID(lease).build())
              .get(ttlMillis / 5, TimeUnit.MILLISECONDS)
              .getTTL();
      deadlineNanos = sentNanos + TimeUnit.SECONDS.toNanos(seconds);
      if (seconds > 0) {
        TimeUnit.MILLISECONDS.sleep(ttlMillis / 3);
      } else {
        lease = 0;
      }
    }
  }

  @Override
  public long term() {
    return System.nanoTime() - deadlineNanos < 0 ? lease : 0;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
