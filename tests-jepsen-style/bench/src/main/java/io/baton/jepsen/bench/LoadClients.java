package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;

/** A set of connected clients, identified by number. Each client may have one request in flight. */
public interface LoadClients extends AutoCloseable {
  /** Updates the client's own value. The future completes when a majority has the write on disk. */
  CompletableFuture<?> write(int client);

  /** Reads the client's own value linearizably. */
  CompletableFuture<?> read(int client);

  @Override
  void close();
}
