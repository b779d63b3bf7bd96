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
 * Local reads for the page's thread, which waits for each. They queue as a client's work does, so
 * rounds go on between two of them.
 */
public final class CoreThreadReader {
  private final CoordinatorApi node;
  private final Predicate<Runnable> core;
  private final Duration patience;

  /**
   * Looks at a node.
   *
   * @param core queues work for the core thread, or says that too much waits
   * @param patience with one read
   */
  public CoreThreadReader(CoordinatorApi node, Predicate<Runnable> core, Duration patience) {
    this.node = node;
    this.core = core;
    this.patience = patience;
  }

  /** Empty: the core thread has too much to do, or is stuck. The query may still run later. */
  <T> Optional<T> read(Function<StateView, T> query) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    if (!core.test(() -> node.read(false, query, ResponseHandler.into(answer)))) {
      return Optional.empty();
    }
    try {
      return Optional.of(answer.get(patience.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
