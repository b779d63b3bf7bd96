package io.baton.testkit;

/** Runs with real time, and can be turned forward or stopped. Thread-safe. */
final class AdjustableClock {
  private static final long RUNS = -1;

  private long origin = System.nanoTime();
  private long stoppedAt = RUNS;

  /** Since it was made. */
  synchronized long nanos() {
    return stoppedAt == RUNS ? System.nanoTime() - origin : stoppedAt;
  }

  /** One that is stopped shows it when it runs again. */
  synchronized void turn(long nanos) {
    origin -= nanos;
  }

  synchronized void stop() {
    stoppedAt = nanos();
  }

  /** It shows at once what it has missed. */
  synchronized void run() {
    stoppedAt = RUNS;
  }
}
