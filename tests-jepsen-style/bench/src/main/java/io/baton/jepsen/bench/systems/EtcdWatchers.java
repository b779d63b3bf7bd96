package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.EventArrivals;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.WatcherSet;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Watches of one etcd key. Each has its own connection, and the connections are spread over the
 * nodes.
 */
final class EtcdWatchers implements WatcherSet {
  private final ByteString key = EtcdNodes.key();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final CountDownLatch pendingWatchers;
  private volatile EventArrivals arrivals = new EventArrivals(0);
  private int changes;

  EtcdWatchers(EtcdNodes nodes, int watchers) throws InterruptedException {
    pendingWatchers = new CountDownLatch(watchers);
    WatchRequest request =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
            .build();
    for (int i = 0; i < watchers; i++) {
      ManagedChannel channel = GrpcCalls.channel(nodes.address(i));
      channels.add(channel);
      WatchGrpc.newStub(channel).watch(new Listener(i)).onNext(request);
    }
    pendingWatchers.await();
  }

  private final class Listener implements StreamObserver<WatchResponse> {
    private final int number;

    Listener(int number) {
      this.number = number;
    }

    @Override
    public void onNext(WatchResponse response) {
      if (response.getCreated()) {
        pendingWatchers.countDown();
      } else if (response.getEventsCount() > 0) {
        arrivals.record(number);
      }
    }

    @Override
    public void onError(Throwable end) {}

    @Override
    public void onCompleted() {}
  }

  @Override
  public List<Long> change() throws InterruptedException {
    var client = KVGrpc.newBlockingStub(channels.get(0));
    arrivals = new EventArrivals(channels.size());
    var _ = client.put(EtcdNodes.put(key, ++changes));
    return arrivals.await();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
