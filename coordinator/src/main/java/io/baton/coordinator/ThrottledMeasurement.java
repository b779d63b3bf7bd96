package io.baton.coordinator;

import io.baton.coordinator.service.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A measurement that anybody may ask for, and nobody can have made often: who asks while it runs,
 * or during the rest after it, gets the same result. Thread-safe.
 */
final class ThrottledMeasurement<T> {
  private final long restNanos;
  private final Ticker ticker;
  private final Executor executor;
  private @Nullable CompletableFuture<T> last;
  private volatile long endedNanos;

  ThrottledMeasurement(Duration rest, Ticker ticker, Executor executor) {
    this.restNanos = rest.toNanos();
    this.ticker = ticker;
    this.executor = executor;
  }

  /** The result, in a future of the caller's own. */
  synchronized CompletableFuture<T> of(Supplier<T> measuring) {
    if (last == null || (last.isDone() && ticker.nanos() - endedNanos >= restNanos)) {
      last = CompletableFuture.supplyAsync(() -> measure(measuring), executor);
    }
    return last.copy();
  }

  private T measure(Supplier<T> measuring) {
    try {
      return measuring.get();
    } finally {
      endedNanos = ticker.nanos();
    }
  }
}
