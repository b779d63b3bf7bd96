package io.baton.agent.internal.health;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects a service that fails soon after each of its starts. The verdict holds between the starts
 * too, and ends only when a start has lasted clearly longer than the failed ones. Thread-safe.
 */
public final class CrashLoop {
  private static final int FAILED_STARTS = 3;

  /** A failure after a longer run than this says nothing about the next start. */
  private static final long SHORT_RUN_NANOS = TimeUnit.MINUTES.toNanos(2);

  private static final long MIN_RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier nanoClock;
  private int failedStarts;
  private long longestFailedRunNanos;
  private long startedAtNanos;

  /** Whether the latest start has not failed. */
  private boolean started;

  public CrashLoop(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Records that the service is being started or promoted. */
  public synchronized void onStart() {
    if (hasRecovered()) {
      forgetFailures();
    }
    started = true;
    startedAtNanos = nanoClock.getAsLong();
  }

  /** Records that the latest start has failed. Further reports about that start are ignored. */
  public synchronized void onFailure() {
    if (!started) {
      return;
    }
    started = false;
    long runNanos = nanoClock.getAsLong() - startedAtNanos;
    if (runNanos > SHORT_RUN_NANOS) {
      forgetFailures();
    } else {
      failedStarts = Math.min(failedStarts + 1, FAILED_STARTS);
      longestFailedRunNanos = Math.max(longestFailedRunNanos, runNanos);
    }
  }

  /** Returns whether the last three starts have failed, and no later one has lasted. */
  public synchronized boolean isLooping() {
    return failedStarts == FAILED_STARTS && !hasRecovered();
  }

  private boolean hasRecovered() {
    long neededNanos = Math.max(MIN_RECOVERY_NANOS, 2 * longestFailedRunNanos);
    return started && nanoClock.getAsLong() - startedAtNanos >= neededNanos;
  }

  private void forgetFailures() {
    failedStarts = 0;
    longestFailedRunNanos = 0;
  }
}
