package io.baton.files.internal;

/**
 * The durations that follow from a group's TTL. Agents and coordinators act on them, and the CLI
 * predicts failover times from them. Like {@link GroupKey}, this class must depend only on the JDK.
 */
public final class LeaseFormulas {
  /** The bound on the drift between two clocks, in parts per thousand. */
  public static final int DRIFT_PERMILLE = 10;

  /** The interval at which the leader checks the deadlines of leases. */
  public static final long TICK_MILLIS = 100;

  /**
   * The duration of a peer's promise. It is shorter than any realistic failover, and spans four
   * request intervals.
   */
  public static final long PROMISE_MILLIS = 2_000;

  /** The longest keepalive interval of a group that does not set one. */
  public static final long MAX_KEEPALIVE_MILLIS = 2_000;

  /** The longest interval of one that does, so that the status shows a death within a minute. */
  public static final long MAX_CONFIGURED_KEEPALIVE_MILLIS = 20_000;

  private static final long MIN_MARGIN_MILLIS = 250;
  private static final long RECONNECT_MILLIS = 500;
  private static final long MILLI = 1_000_000;

  private LeaseFormulas() {}

  /** Returns the drift bound for a duration. */
  public static long driftMillis(long millis) {
    return millis * DRIFT_PERMILLE / 1_000;
  }

  /** Returns a lease holder's keepalive interval if the group does not set one. */
  public static long defaultKeepaliveNanos(long ttlMillis) {
    return Math.min(ttlMillis * MILLI / 5, MAX_KEEPALIVE_MILLIS * MILLI);
  }

  /** Returns a lease holder's keepalive interval. A configured value of 0 selects the default. */
  public static long keepaliveMillis(long ttlMillis, long configuredMillis) {
    return configuredMillis == 0 ? defaultKeepaliveNanos(ttlMillis) / MILLI : configuredMillis;
  }

  /** Returns how much earlier than the coordinators an agent gives up a lease by default. */
  public static long defaultMarginNanos(long ttlMillis) {
    return Math.max(MIN_MARGIN_MILLIS * MILLI, ttlMillis * MILLI / 10);
  }

  /**
   * Returns how long a new leader waits for an agent to reconnect before it expires the session
   * (protocol rule 9).
   */
  public static long reconnectGraceMillis(long ttlMillis, long keepaliveMillis) {
    return Math.min(ttlMillis, 2 * keepaliveMillis + RECONNECT_MILLIS);
  }
}
