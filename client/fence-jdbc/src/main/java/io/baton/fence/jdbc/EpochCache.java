package io.baton.fence.jdbc;

import io.baton.fence.FencedException;

/**
 * Caches which of a {@link Fence}'s own epochs are known to be claimed or superseded. Thread-safe.
 *
 * <p>The cache is used only to refuse an epoch, never to admit one, because the database may lose a
 * claim in a failover or a restore. An epoch that is known to be superseded stays refused even
 * then.
 */
final class EpochCache {
  private long claimed = Long.MIN_VALUE;
  private boolean claimLost;
  private long superseded = Long.MIN_VALUE;
  private long supersededBy = Long.MIN_VALUE;

  /**
   * Returns whether the row is probably at this epoch. This is only a hint for choosing the first
   * statement.
   */
  synchronized boolean wasClaimed(FenceToken token) {
    return claimed == token.epoch() && !claimLost;
  }

  synchronized void recordClaim(FenceToken token) {
    claimed = Math.max(claimed, token.epoch());
    claimLost = false;
  }

  /**
   * Records that the database has lost a claim: the row has an earlier epoch than one that was
   * claimed before.
   */
  synchronized void recordLostClaim() {
    claimLost = true;
  }

  /** Records that the database has shown {@code newest}, and returns the exception to throw. */
  synchronized FencedException refuse(FenceToken token, long newest) {
    if (newest > token.epoch() && token.epoch() >= superseded) {
      superseded = token.epoch();
      supersededBy = newest;
    }
    return new FencedException(token.resource(), token.epoch(), newest);
  }

  /**
   * Returns the newest epoch known to supersede the token's epoch, or the token's own epoch if none
   * is known.
   */
  synchronized long newest(FenceToken token) {
    long known = token.epoch() <= superseded ? Math.max(claimed, supersededBy) : claimed;
    return Math.max(known, token.epoch());
  }

  void requireNotSuperseded(FenceToken token) {
    long newest = newest(token);
    if (newest > token.epoch()) {
      throw new FencedException(token.resource(), token.epoch(), newest);
    }
  }
}
