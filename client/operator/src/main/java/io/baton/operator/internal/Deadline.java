package io.baton.operator.internal;

import java.time.Duration;

/**
 * A moment on this process's monotonic clock.
 *
 * @param nanos as {@link System#nanoTime} counts
 */
public record Deadline(long nanos) {
  /** Further than this, nanoseconds would overflow. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  /** So far from now. */
  public static Deadline in(Duration time) {
    return new Deadline(System.nanoTime()).plus(time);
  }

  /** So much later. */
  Deadline plus(Duration time) {
    return new Deadline(nanos + (time.compareTo(LONGEST) < 0 ? time : LONGEST).toNanos());
  }

  /** Returns the later of the two deadlines. */
  Deadline orLater(Deadline other) {
    return other.nanos - nanos > 0 ? other : this;
  }

  /** Time left; zero once it has passed. */
  public Duration left() {
    return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
  }

  /** Time since this moment; zero if it is in the future. */
  Duration elapsed() {
    return Duration.ofNanos(Math.max(0, System.nanoTime() - nanos));
  }

  /** Whether none is left. */
  public boolean passed() {
    return nanos - System.nanoTime() <= 0;
  }

  /** Waits so long, but no longer than until then; blocks. */
  public void pause(Duration time) {
    try {
      Thread.sleep(leftAtMost(time).toMillis());
    } catch (InterruptedException interrupted) {
      throw ClusterClient.interrupted();
    }
  }

  /** Time left, but no more than a limit. */
  Duration leftAtMost(Duration limit) {
    Duration left = left();
    return left.compareTo(limit) < 0 ? left : limit;
  }
}
