package io.baton.agent.internal.protocol;

import java.util.random.RandomGenerator;

/**
 * Computes the delay before a new stream is opened. Retries are quick for about as long as a leader change takes. After that they back off exponentially with full jitter, but never so far that the delay would cost a lease or a session.
 */
final class ReconnectPolicy {
  private static final int QUICK = 10;
  private static final int MENTIONED = 4;

  /**
   * The reporting threshold while coordinators do respond. A leader change or a cluster start may take this many attempts.
   */
  private static final int MENTIONED_IF_ANSWERED = 20;

  private static final long SHORTEST = 50 * NanoTimes.MILLI;
  private static final long QUICK_LIMIT = 100 * NanoTimes.MILLI;
  private static final long LONGEST = 5 * NanoTimes.SECOND;

  /**
   * The time without an overload after which the overload backoff resets.
   */
  private static final long CALM = 60 * NanoTimes.SECOND;

  /**
   * The most valuable thing that a late reconnection would cost. It caps the delay.
   */
  enum Stake {
    LEASE(250 * NanoTimes.MILLI),
    /**
     * A session, for which a new leader allows only a short grace period (protocol rule 9).
     */
    SESSION(500 * NanoTimes.MILLI),
    NOTHING(LONGEST);

    private final long longest;

    Stake(long longest) {
      this.longest = longest;
    }
  }

  private final RandomGenerator random;
  private int failures;
  private int overloads;
  private long overloadedAt = NanoTimes.NEVER_YET;
  private boolean broken;
  private boolean mentioned;

  ReconnectPolicy(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Returns the delay before the next attempt, which is 0 after a stream that had worked.
   */
  long next(Stake stake) {
    int attempt = failures++;
    if (attempt == 0) {
      return 0;
    }
    if (attempt <= QUICK) {
      return between(SHORTEST, QUICK_LIMIT);
    }
    long limit = QUICK_LIMIT << Math.min(attempt - QUICK, 6);
    return between(SHORTEST, Math.min(limit, stake.longest));
  }

  /**
   * Returns the delay after a coordinator closed a stream because of overload. The delay grows even if the stream had worked until then, because the next stream may cause the same load.
   */
  long overloaded(long now, Stake stake) {
    boolean calm = overloadedAt == NanoTimes.NEVER_YET || now - overloadedAt > CALM;
    overloads = calm ? 1 : overloads + 1;
    overloadedAt = now;
    failures = overloads;
    long limit = Math.min(QUICK_LIMIT << Math.min(overloads, 6), stake.longest);
    return between(limit / 2, limit);
  }

  /**
   * Returns the delay after a rejection that needs an operator's intervention.
   */
  long refused() {
    failures++;
    broken = true;
    return between(LONGEST / 2, LONGEST);
  }

  /**
   * Allows a few quick attempts again, however long the outage was, because a new leader has been announced and may not be ready yet.
   */
  void hopeful() {
    failures = Math.min(failures, MENTIONED);
  }

  /**
   * Returns a short random delay, for reconnections that many agents make at the same time.
   */
  long soon() {
    return between(0, QUICK_LIMIT);
  }

  /**
   * Returns true, once per outage, when enough attempts have failed to report a problem. The recovery is reported only if the problem was.
   * @param answered whether the last attempt reached a coordinator that is not the leader
   */
  boolean worthMentioning(boolean answered) {
    if (mentioned || failures < (answered ? MENTIONED_IF_ANSWERED : MENTIONED)) {
      return false;
    }
    mentioned = true;
    broken = true;
    return true;
  }

  /**
   * Records that a stream works, and returns whether that resolves a reported problem.
   */
  boolean worked() {
    boolean over = broken;
    failures = 0;
    broken = false;
    mentioned = false;
    return over;
  }

  private long between(long from, long to) {
    return from + (long) (random.nextDouble() * (to - from));
  }
}
