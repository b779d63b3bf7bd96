package io.baton.jepsen.torture;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tracks how long each process has exceeded its thread limit. During a burst, Ratis and gRPC start
 * as many threads as they need, and keep each idle thread for a minute. That is only a leak if the
 * threads stay. Not thread-safe.
 */
final class ThreadCounts {
  /** Covers the one-minute idle timeout, plus a margin for further bursts. */
  private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(3);

  private final Map<Long, Long> overLimitSince = new HashMap<>();

  /**
   * Records a sample, and returns whether the process has been over the limit continuously for too
   * long.
   */
  boolean isOverLimitTooLong(long pid, boolean overLimit, long nowNanos) {
    if (!overLimit) {
      overLimitSince.remove(pid);
      return false;
    }
    long began = overLimitSince.computeIfAbsent(pid, p -> nowNanos);
    return nowNanos - began > GRACE_NANOS;
  }
}
