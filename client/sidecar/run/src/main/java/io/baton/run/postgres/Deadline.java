package io.baton.run.postgres;

import java.util.concurrent.TimeUnit;

/** A point in time on the monotonic clock. */
record Deadline(long nanos) {
  static Deadline inMillis(long millis) {
    return new Deadline(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
  }

  static Deadline inSeconds(long seconds) {
    return inMillis(TimeUnit.SECONDS.toMillis(seconds));
  }

  static Deadline now() {
    return inMillis(0);
  }

  boolean hasPassed() {
    return remainingNanos() <= 0;
  }

  long remainingNanos() {
    return nanos - System.nanoTime();
  }

  long millisSince() {
    return TimeUnit.NANOSECONDS.toMillis(-remainingNanos());
  }

  /**
   * Sleeps between two polls: briefly at first, and longer as more time passes since this point.
   */
  void pause() throws InterruptedException {
    Thread.sleep(Math.min(2 + Math.max(0, millisSince()) / 20, 200));
  }
}
