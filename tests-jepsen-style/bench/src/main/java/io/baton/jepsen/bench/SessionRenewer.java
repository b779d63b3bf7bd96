package io.baton.jepsen.bench;

import java.util.concurrent.TimeUnit;

/**
 * Renews a set of sessions until it is closed. The renewals are spread evenly over the renewal
 * interval.
 */
public final class SessionRenewer implements AutoCloseable {
  private static final long PAUSE_MILLIS = 5;

  private final SessionSet sessions;
  private final Thread thread = new Thread(this::run, "renewals");
  private volatile boolean stopped;
  private volatile long longestPauseNanos;

  public SessionRenewer(SessionSet sessions) {
    this.sessions = sessions;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    long startNanos = System.nanoTime();
    long renewed = 0;
    long interval = TimeUnit.MILLISECONDS.toNanos(sessions.intervalMillis());
    try {
      long last = startNanos;
      while (!stopped) {
        long now = System.nanoTime();
        longestPauseNanos = Math.max(longestPauseNanos, now - last);
        last = now;
        long due = (long) ((double) (now - startNanos) / interval * sessions.size());
        for (; renewed < due; renewed++) {
          var _ = sessions.renew((int) (renewed % sessions.size()));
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
  void checkNoStall() {
    long pause = TimeUnit.NANOSECONDS.toMillis(longestPauseNanos);
    if (pause + 2 * sessions.intervalMillis() > sessions.ttlMillis()) {
      throw new IllegalStateException(
          "the benchmark itself stalled and sent no renewal for " + pause + " ms");
    }
  }

  /** Stops renewing, and blocks until the renewal thread has exited. */
  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
