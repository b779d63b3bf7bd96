package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;

/**
 * A set of idle sessions. Implementations use the cheapest client that the system's protocol
 * allows, so that the benchmark measures the servers.
 */
public interface SessionSet extends AutoCloseable {
  /** Returns the number of sessions in the set, including those that are not open yet. */
  int size();

  /** Opens the given session. */
  CompletableFuture<?> join(int session);

  /** Returns the session timeout: three seconds, or the system's minimum if that is longer. */
  long ttlMillis();

  /** Returns the interval at which the system's own clients renew such a session. */
  default long intervalMillis() {
    return ttlMillis() / 3;
  }

  /**
   * Renews the given session. The future completes when the renewal is acknowledged. No renewal is
   * sent for a session that has not joined yet.
   */
  CompletableFuture<?> renew(int session);

  /** Returns the number of these sessions that the cluster reports as alive. */
  int remaining() throws InterruptedException;

  /** Closes the connections without closing the sessions. */
  @Override
  void close();
}
