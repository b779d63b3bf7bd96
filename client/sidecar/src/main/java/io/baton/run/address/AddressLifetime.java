package io.baton.run.address;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A lifetime for an address, computed from the lease's deadline. All times are on one clock.
 *
 * <pre>
 * now        set by                  expired by        deadline
 *  |-- step ---|------- seconds -------|--- lateness ---|
 * </pre>
 *
 * @param setByNanos the last moment at which it is safe to set this lifetime
 * @param endsAtNanos when the lifetime ends if it is set at once
 */
record AddressLifetime(int seconds, long setByNanos, long endsAtNanos) {
  /**
   * How late the kernel may remove an address. Any address change makes it check all lifetimes, and
   * it then waits at least a second before the next check. Its timer adds up to 80 ms.
   */
  static final Duration KERNEL_LATENESS = Duration.ofMillis(1_200);

  /** The longest lifetime. The kernel's timers are too coarse for much longer ones. */
  static final Duration MAX = Duration.ofSeconds(10);

  /** The least time allowed for setting a lifetime. A slower process is killed. */
  private static final Duration MIN_STEP = Duration.ofMillis(500);

  private static final Duration USUAL_GAIN = Duration.ofMillis(800);
  private static final Duration MIN_GAIN = Duration.ofMillis(200);

  /** Returns the longest safe lifetime, or empty if the deadline is too close for any. */
  static Optional<AddressLifetime> before(long deadlineNanos, long nowNanos) {
    long expiredBy = deadlineNanos - KERNEL_LATENESS.toNanos();
    long seconds =
        Math.min(
            MAX.toSeconds(), Duration.ofNanos(expiredBy - nowNanos).minus(MIN_STEP).toSeconds());
    long nanos = TimeUnit.SECONDS.toNanos(seconds);
    return seconds < 1
        ? Optional.empty()
        : Optional.of(new AddressLifetime((int) seconds, expiredBy - nanos, nowNanos + nanos));
  }

  /** Returns the time by which the kernel has certainly removed the address. */
  long goneByNanos() {
    return setByNanos + KERNEL_LATENESS.plusSeconds(seconds).toNanos();
  }

  /**
   * Returns whether this lifetime is worth setting in place of the current one. Each change wakes
   * the machine's network daemons, so a small gain counts only shortly before the end.
   */
  boolean improvesOn(AddressLifetime current, long nowNanos) {
    boolean endsSoon = current.endsAtNanos - nowNanos < USUAL_GAIN.toNanos();
    return endsAtNanos - current.endsAtNanos >= (endsSoon ? MIN_GAIN : USUAL_GAIN).toNanos();
  }
}
