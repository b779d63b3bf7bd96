package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.SessionSet;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * A set of etcd leases with one key each. They share a few connections that are spread over the
 * nodes.
 */
final class EtcdSessions implements SessionSet {
  private static final int CONNECTIONS = 15;
  static final long TTL_SECONDS = 3;

  private final String prefix;
  private final long ttlSeconds;
  private final List<Connection> connections;

  /** The lease id of each session, or 0 until the lease is granted. */
  private final AtomicLongArray leases;

  /** A connection and its keepalive stream. */
  private static final class Connection implements StreamObserver<LeaseKeepAliveResponse> {
    private final ManagedChannel channel;
    private final StreamObserver<LeaseKeepAliveRequest> keepalives;
    private final Map<Long, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();

    Connection(String address) {
      channel = GrpcCalls.channel(address);
      keepalives = LeaseGrpc.newStub(channel).leaseKeepAlive(this);
    }

    CompletableFuture<?> renew(long lease) {
      CompletableFuture<Void> response = new CompletableFuture<>();
      waiting.put(lease, response);
      synchronized (keepalives) {
        keepalives.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      }
      return response;
    }

    @Override
    public void onNext(LeaseKeepAliveResponse response) {
      CompletableFuture<Void> answer = waiting.remove(response.getID());
      if (answer != null && response.getTTL() > 0) {
        answer.complete(null);
      } else if (answer != null) {
        answer.completeExceptionally(new IllegalStateException("the lease has expired"));
      }
    }

    @Override
    public void onError(Throwable end) {
      waiting.values().forEach(response -> response.completeExceptionally(end));
    }

    @Override
    public void onCompleted() {}
  }

  EtcdSessions(EtcdNodes nodes, String prefix, int size, long ttlSeconds) {
    this.prefix = prefix;
    this.ttlSeconds = ttlSeconds;
    connections =
        IntStream.range(0, CONNECTIONS).mapToObj(nodes::address).map(Connection::new).toList();
    leases = new AtomicLongArray(size);
  }

  @Override
  public CompletableFuture<?> join(int session) {
    ManagedChannel channel = connection(session).channel;
    return EtcdNodes.lease(channel, ttlSeconds)
        .thenCompose(lease -> {
          leases.set(session, lease);
          return GrpcCalls.response(KVGrpc.newFutureStub(channel).put(key(session, lease)));
        });
  }

  private PutRequest key(int session, long lease) {
    return EtcdNodes.put(EtcdNodes.bytes(prefix + session), 1).toBuilder().setLease(lease).build();
  }

  private Connection connection(int session) {
    return connections.get(session % CONNECTIONS);
  }

  @Override
  public int size() {
    return leases.length();
  }

  @Override
  public long ttlMillis() {
    return TimeUnit.SECONDS.toMillis(ttlSeconds);
  }

  @Override
  public CompletableFuture<?> renew(int session) {
    long lease = leases.get(session);
    return lease == 0 ? CompletableFuture.completedFuture(null) : connection(session).renew(lease);
  }

  @Override
  public int remaining() {
    ByteString end = EtcdNodes.bytes(prefix.replace('/', '0'));
    RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(EtcdNodes.bytes(prefix))
            .setRangeEnd(end)
            .setCountOnly(true)
            .build();
    return (int) KVGrpc.newBlockingStub(connections.get(0).channel).range(all).getCount();
  }

  @Override
  public void close() {
    connections.forEach(connection -> connection.channel.shutdownNow());
  }
}
