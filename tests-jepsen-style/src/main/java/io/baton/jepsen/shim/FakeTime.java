package io.baton.jepsen.shim;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps real time to a process's manipulated monotonic clock, as a sequence of segments that each
 * have a constant rate. Not thread-safe.
 */
final class FakeTime {
  /**
   * A segment in which the clock reads {@code fake} at time {@code real}, and advances at the given
   * rate. The computation matches {@code shim.c} to the nanosecond.
   */
  record TimeSegment(long real, long fake, double rate) {
    long fakeAt(long now) {
      long elapsed = now - real;
      return fake + (rate == 1 ? elapsed : (long) (elapsed * rate));
    }

    long realAt(long then) {
      long elapsed = then - fake;
      return real + (rate == 1 ? elapsed : (long) (elapsed / rate));
    }
  }

  private final List<TimeSegment> pieces = new ArrayList<>(List.of(new TimeSegment(0, 0, 1)));

  TimeSegment last() {
    return pieces.get(pieces.size() - 1);
  }

  /** Starts a new segment with the given rate, and steps the clock by {@code stepNanos}. */
  TimeSegment change(long now, double rate, long stepNanos) {
    pieces.add(new TimeSegment(now, last().fakeAt(now) + stepNanos, rate));
    return last();
  }

  /**
   * Returns the real time at which the clock had the given value. If it had that value twice,
   * returns the later time.
   */
  long realAt(long fake) {
    int i = pieces.size() - 1;
    while (i > 0 && pieces.get(i).fake() > fake) {
      i--;
    }
    long real = pieces.get(i).realAt(fake);
    // If a step skipped the value, return the time of the step.
    return i + 1 < pieces.size() ? Math.min(real, pieces.get(i + 1).real()) : real;
  }
}
