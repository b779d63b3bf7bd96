package io.baton.jepsen.workload;

import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Continuously sends linearizable reads to every coordinator, whether or not it is the leader,
 * without waiting for responses. A response is stale if its revision is older than one that any
 * client had seen when the request was sent. Clients that wait for responses or follow the leader
 * would not detect this. Runs on its own thread.
 */
public final class PinnedReaders implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 4_000;

  private final TargetCluster target;
  private final String group;
  private final long intervalMillis;
  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final ConcurrentLinkedQueue<String> stale = new ConcurrentLinkedQueue<>();
  private final Thread thread = new Thread(this::run, "pinned-readers");
  private volatile boolean closed;

  /**
   * Starts reading.
   *
   * @param group an existing group to read
   */
  public PinnedReaders(TargetCluster target, String group, long intervalMillis) {
    this.target = target;
    this.group = group;
    this.intervalMillis = intervalMillis;
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the number of reads that succeeded. */
  public long succeeded() {
    return succeeded.get();
  }

  /** Returns the number of reads that failed. Most reads fail, because they go to followers. */
  public long failed() {
    return failed.get();
  }

  /** Describes the stale reads since the last call. */
  public List<String> drainStale() {
    List<String> all = new ArrayList<>();
    for (String next = stale.poll(); next != null; next = stale.poll()) {
      all.add(next);
    }
    return all;
  }

  private void run() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(group).build();
    try {
      while (!closed) {
        for (TargetCoordinator coordinator : target.coordinators().get()) {
          AdminServiceGrpc.newStub(coordinator.channel())
              .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
              .getGroup(
                  request, new ReadObserver(coordinator.id(), target.highestRevision().get()));
        }
        TimeUnit.MILLISECONDS.sleep(intervalMillis);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private final class ReadObserver implements StreamObserver<GetGroupResponse> {
    private final String node;
    private final long floor;

    ReadObserver(String node, long floor) {
      this.node = node;
      this.floor = floor;
    }

    @Override
    public void onNext(GetGroupResponse response) {
      succeeded.incrementAndGet();
      if (response.getRevision() < floor) {
        stale.add(
            node
                + " returned revision "
                + response.getRevision()
                + " after a client had seen revision "
                + floor);
      }
      target.recordRevision(response.getRevision());
    }

    @Override
    public void onError(Throwable error) {
      failed.incrementAndGet();
    }

    @Override
    public void onCompleted() {}
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
