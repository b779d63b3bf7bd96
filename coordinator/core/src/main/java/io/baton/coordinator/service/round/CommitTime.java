package io.baton.coordinator.service.round;

/**
 * Measures how long a leader's rounds take, to tell a slow log from a stalled one.
 *
 * <p>One stall delays all rounds in flight, so a round counts only if it was proposed after the
 * previous sample ended. The log is slow once two such samples in a row were slow, and fast again
 * after one fast sample.
 */
final class CommitTime {
  /** A round may wait for the sync in progress, one that begins a batch, and its own. */
  private static final int MAX_SYNCS_PER_ROUND = 3;

  private long sampledAtNanos = Long.MIN_VALUE;
  private long latestNanos;
  private long previousNanos;

  void onApplied(long proposedNanos, long nowNanos) {
    if (proposedNanos >= sampledAtNanos) {
      sampledAtNanos = nowNanos;
      previousNanos = latestNanos;
      latestNanos = nowNanos - proposedNanos;
    }
  }

  void reset() {
    latestNanos = 0;
  }

  /** Returns the longest time that a round takes at the present pace, or 0 if that is unknown. */
  long boundNanos() {
    return MAX_SYNCS_PER_ROUND * Math.min(latestNanos, previousNanos);
  }
}
