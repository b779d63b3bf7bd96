package io.baton.agent.lock;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The name and options of a lock to acquire with {@link Locks#acquire}. Immutable.
 *
 * <pre>{@code
 * LockRequest.of("exports/acme").permits(3).waitTimeout(Duration.ofMinutes(1))
 * }</pre>
 *
 * @param name the lock's name: 1 to 255 characters without control characters; case-sensitive
 * @param permits how many callers may hold the lock at once. If the holders differ, the smallest
 *     number applies
 * @param atMost the maximum hold time. The lock expires this long after it was granted, even if it
 *     was not released
 * @param atLeast the minimum hold time. No other caller gets the lock until this long after it was
 *     granted, even if it was released. That can take up to a minute longer if the holder dies or
 *     coordinators restart
 * @param patience the {@linkplain #waitTimeout() wait timeout}: how long to wait in the queue if
 *     the lock is taken, or zero not to wait
 */
public record LockRequest(
    String name, int permits, Duration atMost, Duration atLeast, Duration patience) {
  /** An unlimited duration, for {@code atMost} and the wait timeout. */
  public static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  /** The number of permits of a read lock, which any number of readers can share. */
  public static final int SHARED = Integer.MAX_VALUE;

  private static final int MAX_NAME_CHARS = 255;
  private static final Duration MAX_MIN_HOLD_TIME = Duration.ofDays(366);

  /**
   * Validates the request.
   *
   * @throws IllegalArgumentException if the name is invalid, {@code permits} is less than 1, a
   *     duration is negative, or {@code atLeast} exceeds {@code atMost} or a year. The message
   *     names the invalid component
   */
  public LockRequest {
    require(
        !name.isEmpty() && name.length() <= MAX_NAME_CHARS && isText(name),
        "name: must have 1 to " + MAX_NAME_CHARS + " characters, and no control characters");
    require(permits > 0, "permits: must be at least 1");
    require(!patience.isNegative(), "waitTimeout: must not be negative");
    requireTimes(atMost, atLeast);
  }

  /**
   * Returns a request for an exclusive lock that is held until it is released. The request does not
   * wait if the lock is taken.
   *
   * @param name the lock's name
   * @throws IllegalArgumentException if the name is invalid
   */
  public static LockRequest of(String name) {
    return new LockRequest(name, 1, FOREVER, Duration.ZERO, Duration.ZERO);
  }

  /**
   * Returns a copy with the given number of permits, which makes the lock a semaphore.
   *
   * @param count how many callers may hold the lock at once; at least 1
   */
  public LockRequest permits(int count) {
    return new LockRequest(name, count, atMost, atLeast, patience);
  }

  /**
   * Returns a copy with the given hold times.
   *
   * @param maxHoldTime the {@linkplain #atMost() maximum hold time}
   * @param minHoldTime the {@linkplain #atLeast() minimum hold time}
   */
  public LockRequest holdTimes(Duration maxHoldTime, Duration minHoldTime) {
    return new LockRequest(name, permits, maxHoldTime, minHoldTime, patience);
  }

  /**
   * Returns a copy with the given wait timeout.
   *
   * @param timeout how long to wait if the lock is taken, or {@link #FOREVER}
   */
  public LockRequest waitTimeout(Duration timeout) {
    return new LockRequest(name, permits, atMost, atLeast, timeout);
  }

  /** Returns how long to wait in the queue if the lock is taken, or zero not to wait. */
  public Duration waitTimeout() {
    return patience;
  }

  private static void requireTimes(Duration atMost, Duration atLeast) {
    require(!atMost.isNegative(), "atMost: must not be negative");
    require(!atLeast.isNegative(), "atLeast: must not be negative");
    require(atLeast.compareTo(atMost) <= 0, "atLeast: must not be longer than atMost");
    require(atLeast.compareTo(MAX_MIN_HOLD_TIME) <= 0, "atLeast: must not be longer than a year");
  }

  /**
   * Rejects control characters, and unpaired surrogates, which would reach the coordinators as
   * question marks.
   */
  private static boolean isText(String name) {
    return name.codePoints()
        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
