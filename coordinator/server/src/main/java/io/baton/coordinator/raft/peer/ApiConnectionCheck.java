package io.baton.coordinator.raft.peer;

import io.baton.coordinator.raft.RaftPeers;
import io.baton.coordinator.raft.fitness.PeerPaths;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;

/**
 * Tests the connections to the other voters' API ports, and replaces those that are silent. It
 * calls the health service, which needs neither the peer's core thread nor its disk. Must be called
 * from a single thread, and does not block.
 */
public final class ApiConnectionCheck {
  /** A path that works is tested rarely, to keep an idle cluster's CPU usage low. */
  private static final int RUNS_PER_TEST = 15;

  private static final long TIMEOUT_SECONDS = 5;

  private final PeerClients peers;
  private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
  private long runs;

  public ApiConnectionCheck(PeerClients peers) {
    this.peers = peers;
  }

  /** Starts the tests that are due. Called every two seconds. */
  public void run(List<RaftPeer> others) {
    boolean all = runs++ % RUNS_PER_TEST == 0;
    for (RaftPeer peer : others) {
      String id = RaftPeers.name(peer.getId());
      if ((all || peers.paths().isFailing(id, PeerPaths.Port.API)) && inProgress.add(id)) {
        test(id, peers.channel(id, peer.getClientAddress()));
      }
    }
  }

  private void test(String id, ManagedChannel channel) {
    long sentNanos = System.nanoTime();
    HealthGrpc.newStub(channel)
        .withExecutor(Runnable::run)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .check(
            HealthCheckRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(HealthCheckResponse any) {}

              @Override
              public void onError(Throwable error) {
                Status.Code code = Status.fromThrowable(error).getCode();
                if (code == Status.Code.DEADLINE_EXCEEDED) {
                  channel.enterIdle(); // Calls in flight stay on the old connection.
                }
                finish(id, code == Status.Code.RESOURCE_EXHAUSTED);
              }

              @Override
              public void onCompleted() {
                peers.paths().onRoundTrip(id, System.nanoTime() - sentNanos);
                finish(id, true);
              }
            });
  }

  private void finish(String id, boolean responded) {
    peers.paths().onTested(id, PeerPaths.Port.API, responded);
    inProgress.remove(id);
  }
}
