package io.baton.coordinator.service;

import io.baton.coordinator.state.spec.GroupSpec;
import java.util.concurrent.TimeUnit;

/**
 * The relations between a TTL and what is derived from it, in one place. Results are nanoseconds
 * where their names say nothing else.
 */
final class LeaseTiming {
  private static final long MAX_KEEPALIVE_MILLIS = 2_000;
  private static final long GRACE_SLACK_MILLIS = 500;

  private final int driftPermille;

  LeaseTiming(int driftPermille) {
    this.driftPermille = driftPermille;
  }

  /**
   * TTL plus the drift bound: after that long, by this coordinator's clock, the agent's has run out
   * too.
   */
  long expiry(long ttlMillis) {
    return TimeUnit.MICROSECONDS.toNanos(ttlMillis * (1000 + driftPermille));
  }

  /** How often a holder of the group's leases renews: as its spec says, or a fifth of the TTL. */
  static long keepalive(GroupSpec spec) {
    return TimeUnit.MILLISECONDS.toNanos(
        spec.keepaliveMillis() == 0
            ? Math.min(spec.ttlMillis() / 5, MAX_KEEPALIVE_MILLIS)
            : spec.keepaliveMillis());
  }

  /**
   * How often a member renews at least: one that holds no lease does so every third of the TTL, and
   * one whose agent is old may not know what the spec says.
   */
  static long slowestKeepalive(GroupSpec spec, boolean holdsLeases) {
    long byItself = Math.min(spec.ttlMillis() / (holdsLeases ? 5 : 3), MAX_KEEPALIVE_MILLIS);
    return Math.max(keepalive(spec), TimeUnit.MILLISECONDS.toNanos(byItself));
  }

  /** Rule 9: how long a new leader waits for the living to reconnect. */
  static long grace(GroupSpec spec, boolean holdsLeases) {
    long keepalive = holdsLeases ? keepalive(spec) : slowestKeepalive(spec, false);
    long reconnect = 2 * keepalive + TimeUnit.MILLISECONDS.toNanos(GRACE_SLACK_MILLIS);
    return Math.min(TimeUnit.MILLISECONDS.toNanos(spec.ttlMillis()), reconnect);
  }

  /** Rule 1: how long renewals alone may wait for company: by then a round goes anyway (rule 3). */
  static long gather(long ttlMillis) {
    return Math.min(TimeUnit.MILLISECONDS.toNanos(ttlMillis / 25), LeaseClock.TICK_NANOS);
  }
}
