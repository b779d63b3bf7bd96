package io.baton.tls;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Lets some lines a second into a log, so that nobody fills the disk. Thread-safe. */
public final class LineBudget {
  private static final int A_SECOND = 50;

  private final LongSupplier nanos;
  private long secondNanos;
  private int written;
  private long omitted;

  /** By that monotonic clock. */
  public LineBudget(LongSupplier nanos) {
    this.nanos = nanos;
    this.secondNanos = nanos.getAsLong();
  }

  /** The line, which says how many were left out before it; empty: it is left out itself. */
  public synchronized Optional<String> admit(String line) {
    long now = nanos.getAsLong();
    if (now - secondNanos >= TimeUnit.SECONDS.toNanos(1)) {
      secondNanos = now;
      written = 0;
    }
    if (written == A_SECOND) {
      omitted++;
      return Optional.empty();
    }
    written++;
    String whole = omitted == 0 ? line : line + " omitted-before=" + omitted;
    omitted = 0;
    return Optional.of(whole);
  }
}
