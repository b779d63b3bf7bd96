package io.baton.coordinator.raft;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Resets connections to peers. A reset first closes the old connection, which takes seconds if the
 * peer's host is gone, so each peer is reset on its own thread. Must be called from a single
 * thread.
 */
final class PeerReconnector implements AutoCloseable {
  private final Consumer<String> reset;
  private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-reconnect"));

  /**
   * Creates a reconnector.
   *
   * @param reset resets the connection to the peer with the given id; may block
   */
  PeerReconnector(Consumer<String> reset) {
    this.reset = reset;
  }

  /**
   * Starts a reset for each peer and returns immediately. Skips peers whose previous reset is still
   * running.
   */
  void reconnect(Collection<String> peers) {
    for (String peer : peers) {
      if (inProgress.add(peer)) {
        threads.execute(
            () -> {
              try {
                reset.accept(peer);
              } finally {
                inProgress.remove(peer);
              }
            });
      }
    }
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
