package io.baton.agent.internal.protocol;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with full jitter. Each delay is random between the minimum and a limit that doubles up to the maximum. Not thread-safe.
 */
public final class Backoff {
  private final RandomGenerator random;
  private final long shortest;
  private final long longest;
  private long limit;

  public Backoff(RandomGenerator random, long shortestNanos, long longestNanos) {
    this.random = random;
    this.shortest = shortestNanos;
    this.longest = longestNanos;
    this.limit = shortestNanos * 2;
  }

  public long next() {
    long delay = shortest + (long) (random.nextDouble() * (limit - shortest));
    limit = Math.min(longest, limit * 2);
    return delay;
  }

  public void reset() {
    limit = shortest * 2;
  }
}
