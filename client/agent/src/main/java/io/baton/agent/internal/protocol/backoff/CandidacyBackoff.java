package io.baton.agent.internal.protocol.backoff;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Tracks how long a member withdraws its own candidacy: 1 s to 30 s after a failure, doubling each
 * time, and 1 s after it resigns. The member always becomes a candidate again afterwards.
 */
public final class CandidacyBackoff {
  private static final long MIN_DELAY = NanoTimes.SECOND;
  private static final long MAX_DELAY = 30 * NanoTimes.SECOND;

  /** A lease that was active for this long resets the backoff. */
  private static final long RESET_AFTER = 60 * NanoTimes.SECOND;

  private long until = NanoTimes.DISTANT_PAST;
  private long failedAt = NanoTimes.DISTANT_PAST;
  private long delay = MIN_DELAY;
  private Readiness override = Readiness.SYNCING;

  /** Records a failure. Leases that fail at the same instant count as one failure. */
  public void recordFailure(long now, long activeFor) {
    if (now == failedAt) {
      return;
    }
    failedAt = now;
    if (activeFor >= RESET_AFTER) {
      delay = MIN_DELAY;
    }
    until = Math.max(until, now + delay);
    delay = Math.min(MAX_DELAY, delay * 2);
    override = Readiness.UNHEALTHY;
  }

  /**
   * Records a resignation. If the backoff of a failure is still running, the member continues to
   * report UNHEALTHY.
   */
  public void recordResignation(long now) {
    if (now >= until) {
      override = Readiness.SYNCING;
    }
    until = Math.max(until, now + MIN_DELAY);
  }

  /** Returns the readiness to report, which replaces READY during the backoff. */
  public Readiness apply(Readiness readiness, long now) {
    return readiness == Readiness.READY && now < until ? override : readiness;
  }

  public long nextWake(long now) {
    return now < until ? until : NanoTimes.NEVER;
  }
}
