package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Renews a set of sessions until it is closed. The renewals are spread evenly over the renewal
 * interval.
 */
public final class SessionRenewer implements AutoCloseable {
  private static final long PAUSE_MILLIS = 5;

  private final SessionSet crowd;
  private final Thread thread = new Thread(this::run, "renewals");
  private volatile boolean ended;
  private volatile long longestPauseNanos;

  public SessionRenewer(SessionSet crowd) {
    this.crowd = crowd;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    long begun = System.nanoTime();
    long renewed = 0;
    long interval = TimeUnit.MILLISECONDS.toNanos(crowd.intervalMillis());
    try {
      long last = begun;
      while (!ended) {
        long now = System.nanoTime();
        longestPauseNanos = Math.max(longestPauseNanos, now - last);
        last = now;
        long due = (long) ((double) (now - begun) / interval * crowd.size());
        for (; renewed < due; renewed++) {
          CompletableFuture<?> unused = crowd.renew((int) (renewed % crowd.size()));
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Verifies that the renewals were sent on time, so that any expired session is the servers'
   * fault.
   *
   * @throws IllegalStateException if this program itself paused for too long
   */
  void check() {
    long pause = TimeUnit.NANOSECONDS.toMillis(longestPauseNanos);
    if (pause + 2 * crowd.intervalMillis() > crowd.ttlMillis()) {
      throw new IllegalStateException(
          "the benchmark itself stalled and sent no renewal for " + pause + " ms");
    }
  }

  /** Stops renewing, and blocks until the renewal thread has exited. */
  @Override
  public void close() {
    ended = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
