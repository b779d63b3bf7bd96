package io.baton.metrics;

import java.time.Duration;
import java.util.Arrays;

/**
 * The bucket upper bounds of a histogram. There are few of them, because each bucket adds one time
 * series per label value.
 */
public enum HistogramBuckets {
  /** Buckets for disk and network latencies: 0.5 ms to 5 s. */
  QUICK(0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000),
  /** Buckets for service callbacks and lease timings: 5 ms to 5 min. */
  SLOW(5, 25, 100, 250, 500, 1_000, 2_500, 4_000, 5_000, 6_000, 10_000, 30_000, 60_000, 300_000);

  @SuppressWarnings("ImmutableEnumChecker") // the array is never modified or exposed
  private final double[] millis;

  HistogramBuckets(double... millis) {
    this.millis = millis;
  }

  Duration[] bounds() {
    return Arrays.stream(millis)
        .mapToObj(bound -> Duration.ofNanos(Math.round(bound * 1_000_000)))
        .toArray(Duration[]::new);
  }
}
