package io.baton.metrics;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * How long something took, each time. A histogram comes into being when somebody first asks for it,
 * so the newest times are kept for it. Thread-safe.
 */
public final class DurationRecorder {
  private static final LongConsumer[] NONE = {};

  private final long[] newest;
  private long count;
  private LongConsumer[] histograms = NONE;

  /** Keeps that many for a histogram that comes later. */
  public DurationRecorder(int kept) {
    this.newest = new long[kept];
  }

  /**
   * Notes a time; one below zero, of two clocks that differ, counts as zero. Never throws: who
   * measures has more important things to do, and a histogram may be somebody else's code.
   */
  public void record(long nanos) {
    long took = Math.max(0, nanos);
    for (LongConsumer histogram : keep(took)) {
      try {
        histogram.accept(took);
      } catch (Throwable e) {
        // That histogram is one short.
      }
    }
  }

  private synchronized LongConsumer[] keep(long nanos) {
    newest[(int) (count++ % newest.length)] = nanos;
    return histograms;
  }

  /** Hands over the times that were kept, and from now on every new one. */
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
