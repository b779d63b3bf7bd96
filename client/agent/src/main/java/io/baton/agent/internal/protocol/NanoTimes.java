package io.baton.agent.internal.protocol;

/** Points and lengths of agent time, in nanoseconds. */
final class NanoTimes {
  /** Before every reading: a deadline that confirms nothing. */
  static final long NEVER_YET = Long.MIN_VALUE;

  /** After every reading: nothing to wake up for. */
  static final long NEVER = Long.MAX_VALUE;

  static final long MILLI = 1_000_000L;
  static final long SECOND = 1_000 * MILLI;

  private NanoTimes() {}

  /** Where nobody says otherwise. */
  static SessionTiming pace(long ttlMillis, boolean holdsLeases) {
    long keepAlive = keepAlive(ttlMillis);
    return new SessionTiming(holdsLeases ? keepAlive : idleKeepAlive(ttlMillis), 2 * keepAlive);
  }

  /** How often leases of this TTL are renewed. */
  private static long keepAlive(long ttlMillis) {
    return Math.min(ttlMillis * MILLI / 5, 2 * SECOND);
  }

  /**
   * How often a member renews that holds no lease: it has none to lose. A leader wonders about whom
   * it has not heard for half a TTL, so a slow round must fit in between.
   */
  private static long idleKeepAlive(long ttlMillis) {
    long ttl = ttlMillis * MILLI;
    long idle = Math.min(ttl / 3, ttl / 2 - SECOND / 2);
    return Math.max(keepAlive(ttlMillis), Math.min(idle, 2 * SECOND));
  }
}
