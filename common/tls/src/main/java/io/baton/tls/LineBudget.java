package io.baton.tls;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the number of log lines per second, so that a client cannot fill the disk. Thread-safe.
 */
public final class LineBudget {
  private static final int MAX_LINES_PER_SECOND = 50;

  private final LongSupplier nanos;
  private long windowStartNanos;
  private int written;
  private long omitted;

  /** Creates a rate limiter that uses the given monotonic clock. */
  public LineBudget(LongSupplier nanos) {
    this.nanos = nanos;
    this.windowStartNanos = nanos.getAsLong();
  }

  /**
   * Returns the line to log, or empty if it must be dropped. If earlier lines were dropped, their
   * number is appended to the line.
   */
  public synchronized Optional<String> admit(String line) {
    long now = nanos.getAsLong();
    if (now - windowStartNanos >= TimeUnit.SECONDS.toNanos(1)) {
      windowStartNanos = now;
      written = 0;
    }
    if (written == MAX_LINES_PER_SECOND) {
      omitted++;
      return Optional.empty();
    }
    written++;
    String annotated = omitted == 0 ? line : line + " omitted-before=" + omitted;
    omitted = 0;
    return Optional.of(annotated);
  }
}
