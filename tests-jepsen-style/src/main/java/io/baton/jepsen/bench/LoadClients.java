package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;

/** Connected clients, by number. Each may ask again once it has its answer. */
public interface LoadClients extends AutoCloseable {
  /** Changes what belongs to that client; answered once a majority has it on disk. */
  CompletableFuture<?> write(int client);

  /** Reads it, linearizably. */
  CompletableFuture<?> read(int client);

  @Override
  void close();
}
