package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.LeaseFormulas;
import java.util.concurrent.TimeUnit;

/**
 * Computes the durations that are derived from a TTL.
 *
 * <p>Members without a lease renew less often, because renewals are most of an idle cluster's work.
 * The cost is a longer wait for a restarted member that cannot prove its predecessor dead.
 */
public final class LeaseTiming {
  /** How long a command for which nobody waits is held, so that it can share a round. */
  public static final long UNAWAITED_COMMAND_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The longest time between two rounds while the log works (protocol rule 3). */
  static final long MAX_IDLE_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(1_250);

  /** The number of new leaders' grace periods that can delay one holder's expiry. */
  static final int MAX_GRACE_PERIODS = 3;

  private static final long MAX_STANDBY_DELAY_MILLIS = 400;

  /** With more groups, reading their settings at each renewal costs more than batching saves. */
  private static final int MAX_STANDBY_GROUPS = 100;

  private static final int SESSIONS_WITHOUT_WINDOW = 100;
  private static final long WINDOW_MILLIS_PER_SESSION = 8;
  private static final long MAX_WINDOW_MILLIS = 8_000;

  private final int driftPermille;

  public LeaseTiming(int driftPermille) {
    this.driftPermille = driftPermille;
  }

  /**
   * Returns the TTL plus the drift bound. After this much time on the coordinator's clock, the TTL
   * has also elapsed on the agent's clock.
   */
  public long expiryNanos(long ttlMillis) {
    return TimeUnit.MICROSECONDS.toNanos(ttlMillis * (1000 + driftPermille));
  }

  /**
   * Returns the keepalive interval of a lease holder: the value from the spec if it has one, and
   * otherwise a fifth of the TTL, up to two seconds.
   */
  static long keepaliveNanos(GroupSpec spec) {
    return TimeUnit.MILLISECONDS.toNanos(
        LeaseFormulas.keepaliveMillis(spec.ttlMillis(), spec.keepaliveMillis()));
  }

  /**
   * Returns the longest keepalive interval that a member may be using. A member without a lease
   * renews only every third of the TTL, and an agent may ignore the interval in the spec.
   */
  public static long maxKeepaliveNanos(GroupSpec spec, boolean holdsLeases) {
    long agentDefaultMillis =
        holdsLeases
            ? LeaseFormulas.keepaliveMillis(spec.ttlMillis(), 0)
            : Math.min(spec.ttlMillis() / 3, LeaseFormulas.MAX_KEEPALIVE_MILLIS);
    return Math.max(keepaliveNanos(spec), TimeUnit.MILLISECONDS.toNanos(agentDefaultMillis));
  }

  /**
   * Returns how long a new leader waits for agents to reconnect before it expires their sessions
   * (protocol rule 9).
   */
  static long reconnectGraceNanos(GroupSpec spec, boolean holdsLeases) {
    long keepaliveNanos = holdsLeases ? keepaliveNanos(spec) : maxKeepaliveNanos(spec, false);
    long keepaliveMillis = TimeUnit.NANOSECONDS.toMillis(keepaliveNanos);
    long graceMillis = LeaseFormulas.reconnectGraceMillis(spec.ttlMillis(), keepaliveMillis);
    return TimeUnit.MILLISECONDS.toNanos(graceMillis);
  }

  /**
   * Returns how long renewals may wait to be batched if nothing else is queued (protocol rule 1).
   */
  public static long batchDelayNanos(long ttlMillis) {
    return Math.min(TimeUnit.MILLISECONDS.toNanos(ttlMillis / 25), LeaseClock.TICK_NANOS);
  }

  /**
   * Returns how long the renewal of a standby may wait to be batched, or 0 for any other session. A
   * standby has no deadline to meet, and the round that grants it a lease carries the waiting
   * renewals too. A third of a keepalive interval is too short to make either side suspect a fault.
   */
  public static long standbyBatchDelayNanos(ClusterState state, long sessionId) {
    Session session = state.session(sessionId);
    if (session == null
        || !session.holdsNothing()
        || session.memberships().isEmpty()
        || session.memberships().size() > MAX_STANDBY_GROUPS) {
      return 0;
    }
    long delay = TimeUnit.MILLISECONDS.toNanos(MAX_STANDBY_DELAY_MILLIS);
    for (String group : session.memberships().keySet()) {
      delay = Math.min(delay, keepaliveNanos(state.requireGroup(group).info().spec()) / 3);
    }
    return delay;
  }

  /**
   * Returns the time without a round after which the leader proposes an empty one (protocol rule
   * 3). The renewals of a holder test the log just as well, and by default come more often.
   */
  public static long idleRoundNanos(long ttlMillis) {
    return Math.min(TimeUnit.MILLISECONDS.toNanos(ttlMillis / 4), MAX_IDLE_ROUND_NANOS);
  }

  /** Returns the time that a new leader with little CPU time needs to accept all sessions. */
  public static int reconnectWindowMillis(ClusterState state) {
    int sessions = state.sessions().size() - SESSIONS_WITHOUT_WINDOW;
    return sessions <= 0
        ? 0
        : (int) Math.min(sessions * WINDOW_MILLIS_PER_SESSION, MAX_WINDOW_MILLIS);
  }
}
