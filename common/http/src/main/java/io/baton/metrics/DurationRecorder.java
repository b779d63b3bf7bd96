package io.baton.metrics;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Records durations for histograms. A histogram is created only on the first scrape, so the most
 * recent samples are buffered and replayed into it. Thread-safe.
 */
public final class DurationRecorder {
  private static final LongConsumer[] NONE = {};

  private final long[] recentSamples;
  private long count;
  private LongConsumer[] histograms = NONE;

  /**
   * Creates a recorder that buffers the given number of samples for histograms that are attached
   * later.
   */
  public DurationRecorder(int buffered) {
    this.recentSamples = new long[buffered];
  }

  /**
   * Records a duration. A negative value, which clock skew can cause, counts as zero. Never throws,
   * because metrics must not disrupt the caller and a histogram may be third-party code.
   */
  public void record(long nanos) {
    long sample = Math.max(0, nanos);
    for (LongConsumer histogram : buffer(sample)) {
      try {
        histogram.accept(sample);
      } catch (Throwable e) {
        // This histogram misses one sample.
      }
    }
  }

  private synchronized LongConsumer[] buffer(long nanos) {
    recentSamples[(int) (count++ % recentSamples.length)] = nanos;
    return histograms;
  }

  /** Attaches a histogram, which receives the buffered samples and all future ones. */
  public void attach(LongConsumer histogram) {
    long[] buffered;
    synchronized (this) {
      buffered = Arrays.copyOf(recentSamples, (int) Math.min(count, recentSamples.length));
      LongConsumer[] extended = Arrays.copyOf(histograms, histograms.length + 1);
      extended[histograms.length] = histogram;
      histograms = extended;
    }
    Arrays.stream(buffered).forEach(histogram);
  }
}
