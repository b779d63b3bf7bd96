package io.baton.jepsen.trials.load;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests at a fixed rate, without waiting for responses. All tasks share one thread, so
 * they must not block. A task that runs late catches up.
 */
public final class OpenLoopLoad implements AutoCloseable {
  private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(1);

  /** Runs the task at the given interval, starting now. */
  public void schedulePeriodically(long millis, Runnable work) {
    var unused = thread.scheduleAtFixedRate(work, 0, millis, TimeUnit.MILLISECONDS);
  }

  /** Stops sending. Requests that were already sent stay in flight. */
  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
        throw new IllegalStateException("a request blocked the sending thread");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
