package io.baton.coordinator.raft;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Has a leader ask the others how far they are. None can be ahead of it, unless a majority of the
 * directories was copied back from an older copy.
 */
public final class PeerRevisionPoller implements AutoCloseable {
  private static final long ASK_SECONDS = 2;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-revisions"));

  /** Hears the answers; must not block. */
  public interface Listener {
    /** That coordinator has applied that revision. */
    void witnessed(String coordinator, String clusterId, long revision);
  }

  /** Begins at once; the log has been started. */
  public PeerRevisionPoller(RatisLog log, PeerClients peers, Listener listener) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> ask(log, peers, listener), ASK_SECONDS, ASK_SECONDS, TimeUnit.SECONDS);
  }

  private static void ask(RatisLog log, PeerClients peers, Listener listener) {
    if (log.division().getInfo().isLeader()) {
      log.voters().stream()
          .filter(peer -> !peer.getId().equals(log.division().getId()))
          .flatMap(
              peer -> peers.describe(peer.getId().toString(), peer.getClientAddress()).stream())
          .forEach(
              answer ->
                  listener.witnessed(
                      answer.getCoordinator(), answer.getClusterId(), answer.getRevision()));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
