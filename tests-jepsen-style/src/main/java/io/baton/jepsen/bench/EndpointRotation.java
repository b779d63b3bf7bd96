package io.baton.jepsen.bench;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** Which node each client asks: the next one after a failure, or where no answer comes in time. */
public final class EndpointRotation {
  private final int nodes;
  private final Duration attempt;
  private final AtomicIntegerArray turns;

  /**
   * Each client's first.
   *
   * @param first by client
   */
  public EndpointRotation(int clients, int nodes, IntUnaryOperator first, Duration attempt) {
    this.nodes = nodes;
    this.attempt = attempt;
    this.turns = new AtomicIntegerArray(clients);
    for (int i = 0; i < clients; i++) {
      turns.set(i, first.applyAsInt(i));
    }
  }

  /** Asks the node whose turn it is. */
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
