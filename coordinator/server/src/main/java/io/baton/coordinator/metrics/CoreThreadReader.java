package io.baton.coordinator.metrics;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs local reads on the core thread for the metrics thread, which waits for each result. The
 * reads are short, and are queued behind the work of the sessions.
 */
public final class CoreThreadReader {
  private final CoordinatorApi node;
  private final Predicate<Runnable> core;
  private final Duration timeout;

  /**
   * Creates a reader.
   *
   * @param core queues a task for the core thread, and returns false if the queue is full
   * @param timeout the timeout of one read
   */
  public CoreThreadReader(CoordinatorApi node, Predicate<Runnable> core, Duration timeout) {
    this.node = node;
    this.core = core;
    this.timeout = timeout;
  }

  /**
   * Runs a query and returns its result, or empty if the core thread is overloaded or stalled. The
   * query may still run later.
   */
  <T> Optional<T> read(Function<StateView, T> query) {
    CompletableFuture<T> result = new CompletableFuture<>();
    if (!core.test(() -> node.read(false, query, ResponseHandler.into(result)))) {
      return Optional.empty();
    }
    try {
      return Optional.of(result.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
