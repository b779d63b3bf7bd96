package io.baton.jepsen.bench;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * Tracks the node to which each client sends its requests. A client moves to the next node after a
 * failure or a timeout. For a while, it skips the node that timed out last, because returning to a
 * frozen node would cost another timeout, whereas the others fail fast until they have a leader.
 */
public final class EndpointRotation {
  private final int nodes;
  private final Duration attemptTimeout;
  private final AtomicIntegerArray positions;
  private final AtomicIntegerArray timedOutNodes;
  private volatile long skipUntilNanos;

  /**
   * Creates a rotation.
   *
   * @param initialNode returns the initial node for a client number
   */
  public EndpointRotation(
      int clients, int nodes, IntUnaryOperator initialNode, Duration attemptTimeout) {
    this.nodes = nodes;
    this.attemptTimeout = attemptTimeout;
    this.positions = new AtomicIntegerArray(clients);
    this.timedOutNodes = new AtomicIntegerArray(clients);
    for (int i = 0; i < clients; i++) {
      positions.set(i, initialNode.applyAsInt(i));
      timedOutNodes.set(i, -1);
    }
  }

  /** Makes a client use this node next, because another one has named it as a new leader. */
  public void redirect(int client, int node) {
    positions.set(client, node);
  }

  /** Sends a request to the client's current node. */
  public <T> CompletableFuture<T> send(int client, IntFunction<CompletableFuture<T>> request) {
    int position = positions.get(client);
    return request
        .apply(position % nodes)
        .orTimeout(attemptTimeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> {
          if (failure instanceof TimeoutException) {
            timedOutNodes.set(client, position % nodes);
            skipUntilNanos = System.nanoTime() + attemptTimeout.multipliedBy(2).toNanos();
          }
          if (failure != null) {
            boolean skip =
                (position + 1) % nodes == timedOutNodes.get(client)
                    && System.nanoTime() - skipUntilNanos < 0;
            positions.compareAndSet(client, position, position + (skip ? 2 : 1));
          }
        });
  }
}
