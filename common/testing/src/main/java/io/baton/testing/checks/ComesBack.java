package io.baton.testing.checks;

import java.time.Duration;

/**
 * States by when the work must be back after its holder has failed (guarantee 9). The times are
 * those of "The longest failover" in {@code docs/reference/timing.md}.
 */
public final class ComesBack {
  /** The number of changes of the leader that may each delay a failover. */
  public static final int GRACE_PERIODS = 3;

  private ComesBack() {}

  /**
   * Returns the longest time, counted while the log commits, for which a failed holder may keep its
   * lease. The caller adds the holder's time to stop, and a margin for its own measurement.
   */
  public static Duration failoverLimit(Duration ttl, Duration gracePeriod, int leaderChanges) {
    return ttl.multipliedBy(2)
        .plus(gracePeriod.multipliedBy(Math.min(leaderChanges, GRACE_PERIODS)));
  }

  /** Returns the time that a new leader gives agents to reconnect. */
  public static Duration gracePeriod(Duration ttl, Duration keepalive) {
    Duration reconnect = keepalive.multipliedBy(2).plusMillis(500);
    return reconnect.compareTo(ttl) < 0 ? reconnect : ttl;
  }
}
