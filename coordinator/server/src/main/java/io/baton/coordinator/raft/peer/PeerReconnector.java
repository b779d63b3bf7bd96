package io.baton.coordinator.raft.peer;

import io.baton.coordinator.task.DaemonThreads;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Runs the checks that reconnect to peers. A check takes seconds if the peer's host is gone, so
 * each peer is checked on its own thread. Must be called from a single thread.
 */
public final class PeerReconnector implements AutoCloseable {
  private final Consumer<String> check;
  private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-reconnect"));

  /**
   * Creates a reconnector.
   *
   * @param check tests the connection to the peer with the given id, and replaces it if necessary;
   *     may block
   */
  public PeerReconnector(Consumer<String> check) {
    this.check = check;
  }

  /**
   * Starts a check for each peer and returns immediately. Skips peers whose previous check is still
   * running.
   */
  public void reconnect(Collection<String> peers) {
    for (String peer : peers) {
      if (inProgress.add(peer)) {
        threads.execute(() -> {
          try {
            check.accept(peer);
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
