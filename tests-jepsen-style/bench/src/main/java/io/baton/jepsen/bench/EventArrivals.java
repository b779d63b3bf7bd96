package io.baton.jepsen.bench;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Records when each watcher is first notified of one change. Thread-safe. */
public final class EventArrivals {
  private static final int TIMEOUT_SECONDS = 30;

  private final long startNanos = System.nanoTime();
  private final AtomicLongArray arrivalNanos;
  private final CountDownLatch missing;

  /** Starts measuring from the current time. */
  public EventArrivals(int watchers) {
    arrivalNanos = new AtomicLongArray(watchers);
    missing = new CountDownLatch(watchers);
  }

  public void record(int watcher) {
    if (arrivalNanos.compareAndSet(watcher, 0, System.nanoTime() - startNanos)) {
      missing.countDown();
    }
  }

  /**
   * Blocks until all watchers have been notified, and returns the latency of each in nanoseconds.
   */
  public List<Long> await() throws InterruptedException {
    if (!missing.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException(
          missing.getCount() + " watchers were not notified of the change");
    }
    return IntStream.range(0, arrivalNanos.length()).mapToObj(arrivalNanos::get).toList();
  }
}
