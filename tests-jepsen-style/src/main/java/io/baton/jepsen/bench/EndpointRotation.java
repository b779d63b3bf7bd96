package io.baton.jepsen.bench;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * Tracks the node to which each client sends its requests. A client moves to the next node after a
 * failure or a timeout.
 */
public final class EndpointRotation {
  private final int nodes;
  private final Duration attempt;
  private final AtomicIntegerArray turns;

  /**
   * Creates a rotation.
   *
   * @param first returns the initial node for a client number
   */
  public EndpointRotation(int clients, int nodes, IntUnaryOperator first, Duration attempt) {
    this.nodes = nodes;
    this.attempt = attempt;
    this.turns = new AtomicIntegerArray(clients);
    for (int i = 0; i < clients; i++) {
      turns.set(i, first.applyAsInt(i));
    }
  }

  /** Sends a request to the client's current node. */
  public <T> CompletableFuture<T> ask(int client, IntFunction<CompletableFuture<T>> question) {
    int turn = turns.get(client);
    return question
        .apply(turn % nodes)
        .orTimeout(attempt.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete(
            (answer, failure) -> {
              if (failure != null) {
                turns.compareAndSet(client, turn, turn + 1);
              }
            });
  }
}
