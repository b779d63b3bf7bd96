package io.baton.agent.internal.protocol.time;

import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.files.internal.LeaseFormulas;

/** Constants and helpers for instants and durations of agent time, in nanoseconds. */
public final class NanoTimes {
  /** An instant before every clock reading. As a deadline, it has always passed. */
  public static final long DISTANT_PAST = Long.MIN_VALUE;

  /** An instant after every clock reading. As a wake-up time, it means that nothing is due. */
  public static final long NEVER = Long.MAX_VALUE;

  public static final long MILLI = 1_000_000L;
  public static final long SECOND = 1_000 * MILLI;

  private NanoTimes() {}

  /**
   * Returns the default timing for a TTL, which applies if the group sets no keepalive interval.
   */
  public static SessionTiming defaultTiming(long ttlMillis, boolean holdsLeases) {
    long keepAlive = LeaseFormulas.defaultKeepaliveNanos(ttlMillis);
    return new SessionTiming(holdsLeases ? keepAlive : idleKeepAlive(ttlMillis), 2 * keepAlive);
  }

  /**
   * Returns the longer keepalive interval for a member that has no lease to lose. The leader
   * suspects a member that has been silent for half a TTL, so the interval leaves room for a slow
   * round before that.
   */
  private static long idleKeepAlive(long ttlMillis) {
    long ttl = ttlMillis * MILLI;
    long idle = Math.min(ttl / 3, ttl / 2 - SECOND / 2);
    return Math.max(
        LeaseFormulas.defaultKeepaliveNanos(ttlMillis),
        Math.min(idle, LeaseFormulas.MAX_KEEPALIVE_MILLIS * MILLI));
  }
}
