package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;

/**
 * Sessions that do nothing but stay, made as cheaply as the system's protocol lets a client do it,
 * so that it is the servers who work.
 */
public interface SessionSet extends AutoCloseable {
  /** How many they are to be. */
  int size();

  /** Opens one. */
  CompletableFuture<?> join(int session);

  /** How long one may be silent: three seconds, or the least that the system allows beyond. */
  long ttlMillis();

  /** How often the system's own clients renew such a session. */
  default long intervalMillis() {
    return ttlMillis() / 3;
  }

  /** Renews one; done when that is acknowledged, and at once before it has joined. */
  CompletableFuture<?> renew(int session);

  /** How many of them the cluster still has, as it tells everybody. */
  int left() throws InterruptedException;

  /** Ends the connections without a word. */
  @Override
  void close();
}
