package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.EndpointRotation;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.ServerProcesses;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVFutureStub;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Load clients for etcd, each with its own key. The connections are spread over the nodes, as
 * etcd's own clients do.
 */
final class EtcdClients implements LoadClients {
  private final List<ManagedChannel> channels;
  private final List<ByteString> keys;
  private final AtomicLong value = new AtomicLong();
  private final EndpointRotation rotation;

  EtcdClients(EtcdNodes nodes, int count, Duration attemptTimeout) {
    rotation = new EndpointRotation(count, ServerProcesses.COUNT, client -> client, attemptTimeout);
    channels =
        IntStream.range(0, ServerProcesses.COUNT)
            .mapToObj(nodes::address)
            .map(GrpcCalls::channel)
            .toList();
    keys = Stream.generate(EtcdNodes::key).limit(count).toList();
  }

  @Override
  public CompletableFuture<?> write(int client) {
    PutRequest request = EtcdNodes.put(keys.get(client), value.incrementAndGet());
    return rotation.send(client, node -> GrpcCalls.response(stub(node).put(request)));
  }

  @Override
  public CompletableFuture<?> read(int client) {
    RangeRequest request = RangeRequest.newBuilder().setKey(keys.get(client)).build();
    return rotation.send(client, node -> GrpcCalls.response(stub(node).range(request)));
  }

  private KVFutureStub stub(int node) {
    return KVGrpc.newFutureStub(channels.get(node));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
