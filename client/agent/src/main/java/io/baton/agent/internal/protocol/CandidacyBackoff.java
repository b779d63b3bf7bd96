package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;

/**
 * Tracks how long a member withdraws its own candidacy: 1 s to 30 s after a failure, doubling each time, and 1 s after it resigns. The member always becomes a candidate again afterwards.
 */
final class CandidacyBackoff {
  private static final long SHORTEST = NanoTimes.SECOND;
  private static final long LONGEST = 30 * NanoTimes.SECOND;

  /**
   * A lease that was active for this long resets the backoff.
   */
  private static final long PROVEN = 60 * NanoTimes.SECOND;

  private long until = NanoTimes.NEVER_YET;
  private long failedAt = NanoTimes.NEVER_YET;
  private long delay = SHORTEST;
  private Readiness shown = Readiness.SYNCING;

  /**
   * Records a failure. Leases that fail at the same instant count as one failure.
   */
  void failed(long now, long activeFor) {
    if (now == failedAt) {
      return;
    }
    failedAt = now;
    if (activeFor >= PROVEN) {
      delay = SHORTEST;
    }
    until = Math.max(until, now + delay);
    delay = Math.min(LONGEST, delay * 2);
    shown = Readiness.UNHEALTHY;
  }

  /**
   * Records a resignation. If the backoff of a failure is still running, the member continues to report UNHEALTHY.
   */
  void resigned(long now) {
    if (now >= until) {
      shown = Readiness.SYNCING;
    }
    until = Math.max(until, now + SHORTEST);
  }

  /**
   * Returns the readiness to report, which replaces READY during the backoff.
   */
  Readiness apply(Readiness own, long now) {
    return own == Readiness.READY && now < until ? shown : own;
  }

  long nextWake(long now) {
    return now < until ? until : NanoTimes.NEVER;
  }
}
