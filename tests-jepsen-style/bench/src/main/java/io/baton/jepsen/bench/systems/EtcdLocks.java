package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.LockService;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.stream.Stream;

/** etcd's lock service, with one lease per client. The clients share a connection to the leader. */
final class EtcdLocks implements LockService {
  /** The leases are never renewed. They outlast the benchmark. */
  private static final long TTL_SECONDS = 3_600;

  private final ManagedChannel channel;
  private final List<Long> leases;

  EtcdLocks(EtcdNodes nodes, int clients) throws InterruptedException {
    channel = GrpcCalls.channel(nodes.address(nodes.leader()));
    leases =
        Stream.generate(() -> EtcdNodes.lease(channel, TTL_SECONDS).join()).limit(clients).toList();
  }

  @Override
  public AutoCloseable lock(int client, String name) {
    LockGrpc.LockBlockingStub locks = LockGrpc.newBlockingStub(channel);
    ByteString key =
        locks
            .lock(
                LockRequest.newBuilder()
                    .setName(EtcdNodes.bytes(name))
                    .setLease(leases.get(client))
                    .build())
            .getKey();
    return () -> {
      var _ = locks.unlock(UnlockRequest.newBuilder().setKey(key).build());
    };
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
