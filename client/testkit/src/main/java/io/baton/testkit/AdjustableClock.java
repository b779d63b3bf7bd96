package io.baton.testkit;

/**
 * A clock that follows real time, and can also be advanced or frozen. This class is thread-safe.
 */
final class AdjustableClock {
  private static final long NOT_FROZEN = -1;

  private long originNanos = System.nanoTime();
  private long frozenAtNanos = NOT_FROZEN;

  /** Returns the time since the clock was created. */
  synchronized long nanos() {
    return frozenAtNanos == NOT_FROZEN ? System.nanoTime() - originNanos : frozenAtNanos;
  }

  /** Advances the clock. A frozen clock shows the change only after it resumes. */
  synchronized void advance(long nanos) {
    originNanos -= nanos;
  }

  synchronized void freeze() {
    frozenAtNanos = nanos();
  }

  /** Resumes the clock, which immediately jumps forward by the time that it missed. */
  synchronized void resume() {
    frozenAtNanos = NOT_FROZEN;
  }
}
