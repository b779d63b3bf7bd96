package io.baton.agent.internal.clock;

import io.baton.agent.internal.concurrent.InternalErrors;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a {@link BootTime} whose source may hang. A background thread samples the source, so
 * callers never block. Between samples the value advances with monotonic time. Reading fails once
 * callers have polled for a second without a new sample.
 */
final class SampledBootTime implements BootTime, Runnable {
  private static final long SAMPLE_INTERVAL_MILLIS = 50;
  private static final long SAMPLE_TIMEOUT_NANOS = 1_000_000_000L;

  /** A read that takes longer than this is retried, because its two timestamps do not match. */
  private static final long MAX_READ_NANOS = 5_000_000L;

  private static final int MAX_READ_ATTEMPTS = 3;

  /**
   * The most that a gap between two calls adds to the timeout. A longer gap proves nothing about
   * the source, because the whole process may have been paused.
   */
  private static final long MAX_COUNTED_GAP_NANOS = 2 * SAMPLE_INTERVAL_MILLIS * 1_000_000L;

  /** A value of the source, the monotonic time right after the read, and the read's duration. */
  private record Sample(long boot, long at, long durationNanos) {}

  private final BootTime source;
  private final LongSupplier monotonic;
  private final Thread reader = new Thread(this, "baton-clock");
  private volatile Sample latest;
  private volatile @Nullable Throwable failure;
  private volatile boolean closed;
  private long lastSampleAt;
  private long lastCallAt;
  private long staleNanos;

  SampledBootTime(BootTime source, LongSupplier monotonic) throws IOException {
    this.source = source;
    this.monotonic = monotonic;
    this.latest = sample();
    this.lastSampleAt = latest.at();
    this.lastCallAt = latest.at();
    reader.setDaemon(true);
    reader.start();
  }

  private Sample sample() throws IOException {
    Sample best = readSource();
    for (int i = 1; i < MAX_READ_ATTEMPTS && best.durationNanos() > MAX_READ_NANOS; i++) {
      Sample next = readSource();
      best = next.durationNanos() < best.durationNanos() ? next : best;
    }
    return best;
  }

  private Sample readSource() throws IOException {
    long before = monotonic.getAsLong();
    long boot = source.nanos();
    long after = monotonic.getAsLong();
    return new Sample(boot, after, after - before);
  }

  @Override
  public void run() {
    try {
      while (!closed) {
        try {
          Thread.sleep(SAMPLE_INTERVAL_MILLIS);
          latest = sample();
        } catch (OutOfMemoryError e) {
          InternalErrors.pause();
        }
      }
    } catch (Throwable e) {
      failure = e;
    }
  }

  @Override
  public long nanos() throws IOException {
    Throwable thrown = failure;
    if (thrown != null) {
      throw new IOException("cannot read the clock source: " + thrown, thrown);
    }
    Sample sample = latest;
    long now = monotonic.getAsLong();
    staleNanos =
        sample.at() == lastSampleAt
            ? staleNanos + Math.min(now - lastCallAt, MAX_COUNTED_GAP_NANOS)
            : 0;
    lastSampleAt = sample.at();
    lastCallAt = now;
    if (staleNanos > SAMPLE_TIMEOUT_NANOS) {
      throw new IOException("the clock source does not respond");
    }
    return sample.boot() + now - sample.at();
  }

  @Override
  public long toleranceNanos() {
    return source.toleranceNanos();
  }

  @Override
  public void close() {
    closed = true;
  }
}
