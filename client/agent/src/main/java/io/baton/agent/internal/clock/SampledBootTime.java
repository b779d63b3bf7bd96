package io.baton.agent.internal.clock;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a {@link BootTime} whose source may hang. A background thread samples the source, so callers never block. Between samples the value advances with monotonic time. Reading fails once callers have polled for a second without a new sample.
 */
final class SampledBootTime implements BootTime, Runnable {
  private static final long EVERY_MILLIS = 50;
  private static final long PATIENCE_NANOS = 1_000_000_000L;

  /**
   * A read that takes longer than this is retried, because its two timestamps do not match.
   */
  private static final long LONGEST_LOOK_NANOS = 5_000_000L;

  private static final int MOST_LOOKS = 3;

  /**
   * The most that a gap between two calls adds to the timeout. A longer gap proves nothing about the source, because the whole process may have been paused.
   */
  private static final long LONGEST_COUNTED_NANOS = 2 * EVERY_MILLIS * 1_000_000L;

  /**
   * A value of the source, the monotonic time right after the read, and the read's duration.
   */
  private record Sample(long boot, long at, long took) {}

  private final BootTime source;
  private final LongSupplier monotonic;
  private final Thread reader = new Thread(this, "baton-clock");
  private volatile Sample latest;
  private volatile @Nullable Throwable failure;
  private volatile boolean closed;
  private long seenAt;
  private long lookedAt;
  private long silence;

  SampledBootTime(BootTime source, LongSupplier monotonic) throws IOException {
    this.source = source;
    this.monotonic = monotonic;
    this.latest = sample();
    this.seenAt = latest.at();
    this.lookedAt = latest.at();
    reader.setDaemon(true);
    reader.start();
  }

  private Sample sample() throws IOException {
    Sample best = look();
    for (int i = 1; i < MOST_LOOKS && best.took() > LONGEST_LOOK_NANOS; i++) {
      Sample next = look();
      best = next.took() < best.took() ? next : best;
    }
    return best;
  }

  private Sample look() throws IOException {
    long before = monotonic.getAsLong();
    long boot = source.nanos();
    long after = monotonic.getAsLong();
    return new Sample(boot, after, after - before);
  }

  @Override
  public void run() {
    try {
      while (!closed) {
        Thread.sleep(EVERY_MILLIS);
        latest = sample();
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
    silence = sample.at() == seenAt ? silence + Math.min(now - lookedAt, LONGEST_COUNTED_NANOS) : 0;
    seenAt = sample.at();
    lookedAt = now;
    if (silence > PATIENCE_NANOS) {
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
