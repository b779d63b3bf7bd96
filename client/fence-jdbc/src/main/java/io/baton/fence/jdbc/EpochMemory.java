package io.baton.fence.jdbc;

import io.baton.fence.FencedException;

/**
 * Caches which of a {@link Fence}'s own epochs are known to be claimed or superseded. Thread-safe.
 *
 * <p>This can only refuse an epoch, never admit one: the database may lose a claim in a failover or
 * a restore. An epoch that is known to be superseded stays refused even then.
 */
final class EpochMemory {
  private long claimed = Long.MIN_VALUE;
  private boolean claimLost;
  private long superseded = Long.MIN_VALUE;
  private long supersededBy = Long.MIN_VALUE;

  /** Whether the row is probably at this epoch. A hint for choosing the first statement. */
  synchronized boolean wasClaimed(Token token) {
    return claimed == token.epoch() && !claimLost;
  }

  synchronized void recordClaim(Token token) {
    claimed = Math.max(claimed, token.epoch());
    claimLost = false;
  }

  /** Records that the row was found behind an epoch that had been claimed. */
  synchronized void recordLostClaim() {
    claimLost = true;
  }

  /** Records that the database has shown {@code newest}, and returns the exception to throw. */
  synchronized FencedException refuse(Token token, long newest) {
    if (newest > token.epoch() && token.epoch() >= superseded) {
      superseded = token.epoch();
      supersededBy = newest;
    }
    return new FencedException(token.resource(), token.epoch(), newest);
  }

  /** The newest epoch that is known to follow the token's, or else the token's own epoch. */
  synchronized long newest(Token token) {
    long known = token.epoch() <= superseded ? Math.max(claimed, supersededBy) : claimed;
    return Math.max(known, token.epoch());
  }

  void requireNotSuperseded(Token token) {
    long newest = newest(token);
    if (newest > token.epoch()) {
      throw new FencedException(token.resource(), token.epoch(), newest);
    }
  }
}
