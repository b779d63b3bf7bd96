package io.baton.coordinator.service.expiry;

import io.baton.files.internal.LeaseFormulas;
import java.util.concurrent.TimeUnit;

/**
 * Measures lease time, which is this coordinator's monotonic time minus the time it lost to stalls
 * (protocol rule 6). A process pause, a stalled disk or a lost quorum makes lease time run slower
 * than real time, never faster. Leases can therefore only expire late, which is safe.
 *
 * <p>The clock stops at the first failed round. Checking only for rounds in flight is not enough,
 * because proposals that fail immediately leave none.
 */
public final class LeaseClock {
  /**
   * The expected interval between two readings. A gap of more than two ticks advances the clock by
   * only two ticks.
   */
  public static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(LeaseFormulas.TICK_MILLIS);

  /** The age at which a round pauses the leader's clock, unless the log is known to be slow. */
  public static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private long leaseNanos;
  private long lastNanos;
  private boolean paused;

  public LeaseClock(long nowNanos) {
    lastNanos = nowNanos;
  }

  /**
   * Returns how much longer than {@link #STALL_NANOS} a round may take on a slow log. Without this
   * allowance, the clock would hardly run, and a lost holder would not be replaced. A live session
   * does not expire meanwhile, because its renewal precedes the expiry in the log.
   */
  public static long slownessNanos(long commitBoundNanos) {
    return Math.max(0, commitBoundNanos - STALL_NANOS);
  }

  /**
   * Advances the clock and returns the lease time. Lost time is never made up.
   *
   * @param stalled whether this coordinator is the leader and its oldest round in flight is older
   *     than {@link #STALL_NANOS} plus {@link #slownessNanos}
   */
  public long advance(long nowNanos, boolean stalled) {
    long elapsed = Math.max(0, nowNanos - lastNanos);
    lastNanos += elapsed;
    paused = stalled;
    if (!stalled) {
      leaseNanos += Math.min(elapsed, 2 * TICK_NANOS);
    }
    return leaseNanos;
  }

  /** Returns the lease time as of the last call to {@link #advance}. */
  public long nanos() {
    return leaseNanos;
  }

  /**
   * Returns a ticker time just after the clock will have passed the given lease time, or {@code
   * Long.MAX_VALUE} if it has passed it already or is paused.
   */
  public long tickerTimeAfter(long deadlineNanos) {
    return paused || deadlineNanos <= leaseNanos
        ? Long.MAX_VALUE
        : lastNanos + (deadlineNanos - leaseNanos) + TimeUnit.MILLISECONDS.toNanos(1);
  }
}
