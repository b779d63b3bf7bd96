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

    long realAt(long fakeNanos) {
      long elapsed = fakeNanos - fake;
      return real + (rate == 1 ? elapsed : (long) (elapsed / rate));
    }
  }

  private final List<TimeSegment> segments = new ArrayList<>(List.of(new TimeSegment(0, 0, 1)));

  TimeSegment last() {
    return segments.get(segments.size() - 1);
  }

  /** Starts a new segment with the given rate, and steps the clock by {@code stepNanos}. */
  TimeSegment change(long now, double rate, long stepNanos) {
    segments.add(new TimeSegment(now, last().fakeAt(now) + stepNanos, rate));
    return last();
  }

  /**
   * Returns the real time at which the clock had the given value. If it had that value twice,
   * returns the later time.
   */
  long realAt(long fake) {
    int i = segments.size() - 1;
    while (i > 0 && segments.get(i).fake() > fake) {
      i--;
    }
    long real = segments.get(i).realAt(fake);
    // If a step skipped the value, return the time of the step.
    return i + 1 < segments.size() ? Math.min(real, segments.get(i + 1).real()) : real;
  }
}
