package io.baton.agent.lock;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Which lock is wanted, and on what terms.
 *
 * <pre>{@code
 * LockRequest.of("exports/acme").permits(3).patience(Duration.ofMinutes(1))
 * }</pre>
 *
 * @param name 1 to 255 characters, none of them a control character; case matters
 * @param permits how many may hold the lock at once. The smallest number among its holders counts
 * @param atMost so long after it was granted the lock ends, whether it was released or not
 * @param atLeast until so long after it was granted nobody else gets it, released or not. It may
 *     take a minute more where its holder dies, or coordinators restart
 * @param patience for how long to wait in the queue of a lock that is taken; zero: not at all
 */
public record LockRequest(
    String name, int permits, Duration atMost, Duration atLeast, Duration patience) {
  /** No limit, for {@code atMost} and {@code patience}. */
  public static final Duration FOR_EVER = ChronoUnit.FOREVER.getDuration();

  /** The permits of a reader: it shares the lock with all others that do. */
  public static final int SHARED = Integer.MAX_VALUE;

  private static final int LONGEST_NAME = 255;
  private static final Duration LONGEST_AT_LEAST = Duration.ofDays(366);

  /**
   * Checks each part.
   *
   * @throws IllegalArgumentException the message names the part that is wrong
   */
  public LockRequest {
    require(
        !name.isEmpty() && name.length() <= LONGEST_NAME && isText(name),
        "name: takes 1 to " + LONGEST_NAME + " characters, and no control ones");
    require(permits > 0, "permits: is below 1");
    require(!patience.isNegative(), "patience: is negative");
    requireTimes(atMost, atLeast);
  }

  /** For one holder, until it is released, and without waiting. */
  public static LockRequest of(String name) {
    return new LockRequest(name, 1, FOR_EVER, Duration.ZERO, Duration.ZERO);
  }

  /** The same as a semaphore. */
  public LockRequest permits(int count) {
    return new LockRequest(name, count, atMost, atLeast, patience);
  }

  /** The same, held for a time between these. */
  public LockRequest held(Duration longest, Duration shortest) {
    return new LockRequest(name, permits, longest, shortest, patience);
  }

  /** The same, waiting for so long. */
  public LockRequest patience(Duration time) {
    return new LockRequest(name, permits, atMost, atLeast, time);
  }

  private static void requireTimes(Duration atMost, Duration atLeast) {
    require(!atMost.isNegative(), "atMost: is negative");
    require(!atLeast.isNegative(), "atLeast: is negative");
    require(atLeast.compareTo(atMost) <= 0, "atLeast: is longer than atMost");
    require(atLeast.compareTo(LONGEST_AT_LEAST) <= 0, "atLeast: is longer than a year");
  }

  /** Half of a surrogate pair would reach the coordinators as a question mark. */
  private static boolean isText(String name) {
    return name.codePoints()
        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
