package io.baton.metrics;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Records durations for histograms. A histogram is created only on the first scrape, so the most recent samples are buffered and replayed into it. Thread-safe.
 */
public final class DurationRecorder {
  private static final LongConsumer[] NONE = {};

  private final long[] newest;
  private long count;
  private LongConsumer[] histograms = NONE;

  /**
   * Creates a recorder that buffers the given number of samples for histograms that are attached later.
   */
  public DurationRecorder(int kept) {
    this.newest = new long[kept];
  }

  /**
   * Records a duration. A negative value, which clock skew can cause, counts as zero. Never throws, because metrics must not disrupt the caller and a histogram may be third-party code.
   */
  public void record(long nanos) {
    long took = Math.max(0, nanos);
    for (LongConsumer histogram : keep(took)) {
      try {
        histogram.accept(took);
      } catch (Throwable e) {
        // This histogram misses one sample.
      }
    }
  }

  private synchronized LongConsumer[] keep(long nanos) {
    newest[(int) (count++ % newest.length)] = nanos;
    return histograms;
  }

  /**
   * Attaches a histogram, which receives the buffered samples and all future ones.
   */
  public void feed(LongConsumer histogram) {
    long[] kept;
    synchronized (this) {
      kept = Arrays.copyOf(newest, (int) Math.min(count, newest.length));
      LongConsumer[] more = Arrays.copyOf(histograms, histograms.length + 1);
      more[histograms.length] = histogram;
      histograms = more;
    }
    Arrays.stream(kept).forEach(histogram);
  }
}
