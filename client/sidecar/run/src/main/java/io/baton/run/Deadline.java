package io.baton.run;

import java.time.Duration;

/** A point in time, by {@link System#nanoTime}. */
record Deadline(long nanos) {
  /** Far enough ahead never to be reached. */
  static final Deadline NONE = after(Duration.ofDays(36_500));

  static Deadline after(Duration duration) {
    return new Deadline(System.nanoTime() + duration.toNanos());
  }

  /** Returns the time that is left, or zero if the deadline has passed. */
  Duration remaining() {
    return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
  }

  boolean hasPassed() {
    return nanos - System.nanoTime() <= 0;
  }

  /** Returns this deadline, or the end of the duration from now if that is earlier. */
  Deadline atMost(Duration duration) {
    return remaining().compareTo(duration) <= 0 ? this : after(duration);
  }
}
