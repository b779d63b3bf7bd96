package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the time limits of one call: first the grace period before sessions of earlier epochs are
 * terminated ({@code gracePeriod}), then the timeout.
 */
final class FenceDeadline {
  /** How long a check waits for its lock before it investigates the cause. */
  static final long LOCK_WAIT_MILLIS = 250;

  /** How long a claim waits before it first investigates, and between two polls. */
  static final long FIRST_WAIT_MILLIS = 20;

  private static final long RETRY_WAIT_MILLIS = 100;
  private static final long MAX_WAIT_MILLIS = 60_000;

  private final long startNanos = System.nanoTime();
  private final long gracePeriodMillis;
  private final long totalMillis;

  FenceDeadline(Duration gracePeriod, Duration timeout) {
    this.gracePeriodMillis = millis(gracePeriod);
    this.totalMillis = gracePeriodMillis + millis(timeout);
  }

  private static long millis(Duration duration) {
    return Math.max(0, Math.min(Long.MAX_VALUE / 4, TimeUnit.MILLISECONDS.convert(duration)));
  }

  long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  long remainingMillis() {
    return totalMillis - elapsedMillis();
  }

  boolean isGracePeriodOver() {
    return elapsedMillis() >= gracePeriodMillis;
  }

  /**
   * Returns how long a claim may wait in the lock's queue. The first attempt is short, so that the
   * cause of a wait is logged early. The second lasts until the grace period ends, because earlier
   * epochs can begin new transactions whenever the claim leaves the queue. Later attempts grow, so
   * that slow transactions which follow each other cannot starve the claim.
   */
  long claimWaitMillis(boolean firstAttempt) {
    if (firstAttempt) {
      return FIRST_WAIT_MILLIS;
    }
    long gracePeriodLeft = gracePeriodMillis - elapsedMillis();
    long wanted =
        gracePeriodLeft > 0 ? gracePeriodLeft : Math.min(-gracePeriodLeft, remainingMillis());
    return Math.min(MAX_WAIT_MILLIS, Math.max(RETRY_WAIT_MILLIS, wanted));
  }

  /**
   * Sleeps between two attempts. An interrupt ends the call, and the thread's interrupt status
   * stays set.
   */
  static void pause(long millis) throws SQLException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the fence", "HY008", e);
    }
  }
}
