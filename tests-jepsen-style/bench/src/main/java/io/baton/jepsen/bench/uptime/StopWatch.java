package io.baton.jepsen.bench.uptime;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Checks a holder's role every 10 ms, and adds up the time without it. Thread-safe. */
final class StopWatch implements AutoCloseable {
  private final Holder holder;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private long term;
  private long checkedNanos = System.nanoTime();
  private long stoppedNanos;

  StopWatch(Holder holder) {
    this.holder = holder;
    var _ = timer.scheduleWithFixedDelay(this::check, 0, 10, TimeUnit.MILLISECONDS);
  }

  private synchronized void check() {
    long now = System.nanoTime();
    long current = holder.term();
    // A new term reveals a stop between two checks.
    if (current == 0 || current != term) {
      stoppedNanos += now - checkedNanos;
    }
    term = current;
    checkedNanos = now;
  }

  synchronized boolean isActive() {
    return term != 0;
  }

  synchronized void reset() {
    stoppedNanos = 0;
  }

  synchronized double stoppedSeconds() {
    return stoppedNanos / 1e9;
  }

  /** Also closes the holder. */
  @Override
  public void close() {
    timer.shutdownNow();
    holder.close();
  }
}
