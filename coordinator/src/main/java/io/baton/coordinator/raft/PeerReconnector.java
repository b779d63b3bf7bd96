package io.baton.coordinator.raft;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Begins connections to peers anew. That first ends the old one, which takes seconds where the
 * peer's host is gone: so each peer has a thread of its own, and none waits for another. One
 * thread.
 */
final class PeerReconnector implements AutoCloseable {
  private final Consumer<String> reset;
  private final Set<String> busy = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-reconnect"));

  /**
   * Nothing is reset yet.
   *
   * @param reset does it for one peer, by id; may block
   */
  PeerReconnector(Consumer<String> reset) {
    this.reset = reset;
  }

  /** Returns at once. A peer whose last reset isn't over yet is left alone. */
  void begin(Collection<String> peers) {
    for (String peer : peers) {
      if (busy.add(peer)) {
        threads.execute(
            () -> {
              try {
                reset.accept(peer);
              } finally {
                busy.remove(peer);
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
