package io.baton.agent.internal.protocol.backoff;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with full jitter. Each delay is random between the minimum and a limit that
 * doubles up to the maximum. Not thread-safe.
 */
public final class Backoff {
  private final RandomGenerator random;
  private final long minDelay;
  private final long maxDelay;
  private long limit;

  public Backoff(RandomGenerator random, long minNanos, long maxNanos) {
    this.random = random;
    this.minDelay = minNanos;
    this.maxDelay = maxNanos;
    this.limit = minNanos * 2;
  }

  public long next() {
    long delay = minDelay + (long) (random.nextDouble() * (limit - minDelay));
    limit = Math.min(maxDelay, limit * 2);
    return delay;
  }

  public void reset() {
    limit = minDelay * 2;
  }
}
