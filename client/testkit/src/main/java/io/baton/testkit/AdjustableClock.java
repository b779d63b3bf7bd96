package io.baton.testkit;

/**
 * A clock that follows real time, and can also be advanced or frozen. This class is thread-safe.
 */
final class AdjustableClock {
  private static final long RUNS = -1;

  private long origin = System.nanoTime();
  private long stoppedAt = RUNS;

  /**
   * Returns the time since the clock was created.
   */
  synchronized long nanos() {
    return stoppedAt == RUNS ? System.nanoTime() - origin : stoppedAt;
  }

  /**
   * Advances the clock. A frozen clock shows the change only after it resumes.
   */
  synchronized void turn(long nanos) {
    origin -= nanos;
  }

  synchronized void stop() {
    stoppedAt = nanos();
  }

  /**
   * Resumes the clock, which immediately jumps forward by the time that it missed.
   */
  synchronized void run() {
    stoppedAt = RUNS;
  }
}
