package io.baton.jepsen.bench;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Keeps a crowd alive until it is closed: one session after the other, spread evenly. */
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
   * Whoever lapsed did so by the servers' fault.
   *
   * @throws IllegalStateException this program was too slow itself
   */
  void check() {
    long pause = TimeUnit.NANOSECONDS.toMillis(longestPauseNanos);
    if (pause + 2 * crowd.intervalMillis() > crowd.ttlMillis()) {
      throw new IllegalStateException("no session was renewed for " + pause + " ms");
    }
  }

  /** Blocks until none is sent any more. */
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
