package io.baton.coordinator.raft;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Polls the other coordinators for their applied revisions while this coordinator is the leader. No
 * peer can be ahead of the leader, unless a majority of the data directories were rolled back to
 * older copies.
 */
public final class PeerRevisionPoller implements AutoCloseable {
  private static final long POLL_INTERVAL_SECONDS = 2;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-revisions"));

  /** Receives the responses. Implementations must not block. */
  public interface Listener {
    /** Called with the revision that a peer has applied. */
    void onPeerRevision(String coordinator, String clusterId, long revision);
  }

  /** Starts polling. The Raft log must already be started. */
  public PeerRevisionPoller(RatisLog log, PeerClients peers, Listener listener) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> poll(log, peers, listener),
            POLL_INTERVAL_SECONDS,
            POLL_INTERVAL_SECONDS,
            TimeUnit.SECONDS);
  }

  private static void poll(RatisLog log, PeerClients peers, Listener listener) {
    if (log.division().getInfo().isLeader()) {
      log.voters().stream()
          .filter(peer -> !peer.getId().equals(log.division().getId()))
          .flatMap(
              peer -> peers.describe(peer.getId().toString(), peer.getClientAddress()).stream())
          .forEach(
              response ->
                  listener.onPeerRevision(
                      response.getCoordinator(), response.getClusterId(), response.getRevision()));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
