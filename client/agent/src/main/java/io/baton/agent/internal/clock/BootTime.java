package io.baton.agent.internal.clock;

import java.io.IOException;
import java.util.function.LongSupplier;

/** A clock that keeps running while the machine is suspended. Not thread-safe. */
public interface BootTime {
  /**
   * Returns the nanoseconds since an arbitrary origin.
   *
   * @throws IOException if the clock cannot be read. The failure is permanent
   */
  long nanos() throws IOException;

  /**
   * Returns how far this clock may appear to gain on monotonic time without a suspension, in
   * nanoseconds.
   */
  long toleranceNanos();

  /** Stops any threads that the clock uses. */
  default void close() {}

  /**
   * Uses the wall clock. A forward step of the wall clock is mistaken for a suspension, which at
   * worst costs a lease.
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
