package io.baton.agent.internal.watch;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Delivers one view to a stream's watches. One thread calls them all, because a wake-up costs more
 * than most calls. While any is left, the threads double every few milliseconds, so a listener that
 * blocks holds up only its own thread.
 */
final class FanOut {
  private static final long PATIENCE_MILLIS = 5;

  private final List<Runnable> deliveries;
  private final Executor threads;
  private final ScheduledExecutorService timer;
  private final AtomicInteger next = new AtomicInteger();

  private FanOut(List<Runnable> deliveries, Executor threads, ScheduledExecutorService timer) {
    this.deliveries = deliveries;
    this.threads = threads;
    this.timer = timer;
  }

  /** Begins the deliveries. Never blocks or throws; without threads, some may be left out. */
  static void start(List<Runnable> deliveries, Executor threads, ScheduledExecutorService timer) {
    new FanOut(deliveries, threads, timer).addThreads(1);
  }

  private void addThreads(int count) {
    int left = deliveries.size() - next.get();
    try {
      for (int i = 0; i < Math.min(count, left); i++) {
        threads.execute(this::deliver);
      }
      if (left > count) {
        ScheduledFuture<?> _ =
            timer.schedule(() -> addThreads(2 * count), PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (RuntimeException | Error noThread) {
      // The stream's periodic check retries what has not been delivered.
    }
  }

  private void deliver() {
    for (int i = next.getAndIncrement(); i < deliveries.size(); i = next.getAndIncrement()) {
      deliveries.get(i).run();
      Thread.interrupted(); // One listener's interrupt must not reach the next.
    }
  }
}
