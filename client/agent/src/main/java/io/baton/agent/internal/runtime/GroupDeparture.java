package io.baton.agent.internal.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How far the agent is in leaving one group. The departure has <em>begun</em> with the service's
 * call, the agent has <em>left</em> once the work has stopped, and it is <em>done</em> when the
 * resources are freed, and the coordinators know or cannot be reached. Thread-safe.
 */
final class GroupDeparture {
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile boolean begun;
  private volatile boolean left;

  void begin() {
    begun = true;
  }

  boolean hasBegun() {
    return begun;
  }

  /** Called under the agent's lock. */
  void markLeft() {
    left = true;
  }

  boolean hasLeft() {
    return left;
  }

  CompletableFuture<Void> done() {
    return done;
  }

  /** Returns whether the departure was done in time. An interrupt is restored afterwards. */
  boolean await(long timeoutNanos) {
    long startNanos = System.nanoTime();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          done.get(timeoutNanos - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
          return true;
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (TimeoutException | ExecutionException e) {
      return false;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
