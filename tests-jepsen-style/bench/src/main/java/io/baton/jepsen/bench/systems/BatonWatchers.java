package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.EventArrivals;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.WatcherSet;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Event watches that use Baton's protocol. Each has its own connection, and the connections are
 * spread over the servers.
 */
final class BatonWatchers implements WatcherSet {
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final CountDownLatch pendingWatchers;
  private final Runnable change;
  private volatile EventArrivals arrivals;

  /**
   * Opens the watches, and blocks until all are established.
   *
   * @param change changes the watched value, and returns when the change is done
   */
  BatonWatchers(List<String> addresses, WatchRequest request, int watchers, Runnable change)
      throws InterruptedException {
    this.pendingWatchers = new CountDownLatch(watchers);
    this.change = change;
    // Absorbs the events that arrive before the first call to change().
    this.arrivals = new EventArrivals(watchers);
    for (int i = 0; i < watchers; i++) {
      ManagedChannel channel = GrpcCalls.channel(addresses.get(i % addresses.size()));
      channels.add(channel);
      WatchServiceGrpc.newStub(channel).withWaitForReady().watch(request, new Listener(i));
    }
    pendingWatchers.await();
  }

  private final class Listener implements StreamObserver<WatchResponse> {
    private final int number;
    private boolean established;

    Listener(int number) {
      this.number = number;
    }

    @Override
    public void onNext(WatchResponse response) {
      if (response.getEventsCount() > 0) {
        arrivals.record(number);
      } else if (!established) {
        established = true; // Only the first heartbeat counts.
        pendingWatchers.countDown();
      }
    }

    @Override
    public void onError(Throwable end) {}

    @Override
    public void onCompleted() {}
  }

  @Override
  public List<Long> change() throws InterruptedException {
    arrivals = new EventArrivals(channels.size());
    change.run();
    return arrivals.await();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
