package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.Candidates;
import io.baton.jepsen.bench.GrpcCalls;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in etcd elections, all under one lease, with the recipe of etcd's Go client: the oldest
 * key under a prefix wins. The server's election service runs the same recipe, but in version 3.4
 * it deadlocks when hundreds of campaigns end at once (etcd issue 20716).
 */
public final class EtcdCandidates implements Candidates {
  private final KVGrpc.KVFutureStub kv;
  private final long lease;
  private final Listener listener;
  private final List<String> names;
  private final Map<ByteString, Runnable> onDeleted = new ConcurrentHashMap<>();
  private final StreamObserver<WatchRequest> watches;
  private final List<CompletableFuture<Void>> registrations;

  public EtcdCandidates(Candidacy candidacy, Listener listener) {
    ManagedChannel channel = GrpcCalls.channel(candidacy.addresses().get(0));
    this.listener = listener;
    kv = KVGrpc.newFutureStub(channel);
    lease = new EtcdSession(channel, candidacy.ttlMillis() / 1_000).open().join();
    watches = WatchGrpc.newStub(channel).watch(new Deletions());
    names = candidacy.names();
    registrations = names.stream().map(this::campaign).toList();
  }

  private ByteString key(String name) {
    return EtcdNodes.bytes(name + "/" + lease);
  }

  private CompletableFuture<Void> campaign(String name) {
    return GrpcCalls.response(
            kv.put(PutRequest.newBuilder().setKey(key(name)).setLease(lease).build()))
        .thenCompose(put -> checkPredecessor(name, put.getHeader().getRevision()));
  }

  /** Wins the election, or watches the youngest key that is older than this candidate's. */
  private CompletableFuture<Void> checkPredecessor(String name, long revision) {
    RangeRequest older =
        RangeRequest.newBuilder()
            .setKey(EtcdNodes.bytes(name + "/"))
            .setRangeEnd(EtcdNodes.bytes(name + "0"))
            .setMaxCreateRevision(revision - 1)
            .setSortTarget(RangeRequest.SortTarget.CREATE)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setLimit(1)
            .build();
    return GrpcCalls.response(kv.range(older))
        .thenAccept(found -> {
          if (found.getKvsCount() == 0) {
            listener.elected();
          } else {
            ByteString key = found.getKvs(0).getKey();
            onDeleted.put(
                key,
                () -> {
                  var _ = checkPredecessor(name, revision);
                });
            watch(key, found.getHeader().getRevision());
          }
        });
  }

  private synchronized void watch(ByteString key, long fromRevision) {
    watches.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(key)
                    .setStartRevision(fromRevision)
                    .addFilters(WatchCreateRequest.FilterType.NOPUT))
            .build());
  }

  private final class Deletions implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {
      response
          .getEventsList()
          .forEach(event -> onDeleted.getOrDefault(event.getKv().getKey(), () -> {}).run());
    }

    @Override
    public void onError(Throwable end) {
      System.err.println("etcd's watch stream failed: " + end);
    }

    @Override
    public void onCompleted() {}
  }

  @Override
  public void awaitRegistered() {
    registrations.forEach(CompletableFuture::join);
  }

  @Override
  public void resign() {
    names.stream()
        .map(name -> DeleteRangeRequest.newBuilder().setKey(key(name)).build())
        .map(request -> GrpcCalls.response(kv.deleteRange(request)))
        .toList()
        .forEach(CompletableFuture::join);
  }
}
