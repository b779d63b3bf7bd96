package io.baton.agent.internal.clock;

import java.io.IOException;
import java.util.function.LongSupplier;

/** A clock that goes on while the machine is suspended. Not thread-safe. */
public interface BootTime {
  /**
   * Nanoseconds since an arbitrary origin.
   *
   * @throws IOException it can't be read, and won't be from now on
   */
  long nanos() throws IOException;

  /** How much it may seem to gain on monotonic time without a suspension, in nanoseconds. */
  long toleranceNanos();

  /** Ends what it needs threads for. */
  default void close() {}

  /**
   * Counts suspensions, and every step forward of the wall clock too: that costs a lease at worst.
   */
  final class WallTime implements BootTime {
    private final LongSupplier millis;

    public WallTime(LongSupplier millis) {
      this.millis = millis;
    }

    @Override
    public long nanos() {
      return millis.getAsLong() * 1_000_000L;
    }

    @Override
    public long toleranceNanos() {
      return 250_000_000L;
    }
  }
}
