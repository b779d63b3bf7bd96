package io.baton.run.postgres.io;

import java.util.concurrent.TimeUnit;

/** A point in time on the monotonic clock. */
public record Deadline(long nanos) {
  public static Deadline inMillis(long millis) {
    return new Deadline(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
  }

  public static Deadline inSeconds(long seconds) {
    return inMillis(TimeUnit.SECONDS.toMillis(seconds));
  }

  public static Deadline never() {
    return inSeconds(Programs.NO_TIMEOUT.toSeconds());
  }

  public static Deadline now() {
    return inMillis(0);
  }

  public boolean hasPassed() {
    return remainingNanos() <= 0;
  }

  public long remainingNanos() {
    return nanos - System.nanoTime();
  }

  public long millisSince() {
    return TimeUnit.NANOSECONDS.toMillis(-remainingNanos());
  }

  /**
   * Sleeps between two polls: briefly at first, and longer as more time passes since this point.
   */
  public void pause() throws InterruptedException {
    Thread.sleep(Math.min(2 + Math.max(0, millisSince()) / 20, 200));
  }
}
