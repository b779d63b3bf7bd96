package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.random.RandomGenerator;

/**
 * Delays the reconnection of an idle agent after a leader change in a large cluster. Without it,
 * the agents whose leases are running out would queue behind all the standbys.
 *
 * <p>The delay is at most one keepalive interval. A new leader waits for more than two before it
 * expires a session (protocol rule 9). A busy coordinator can ask for a longer window, which the
 * new leader adds to that time.
 *
 * <p>A long window delays a failover that coincides with the leader change, so a coordinator asks
 * for it only while its CPUs are contended.
 */
final class ReconnectStagger {
  /** A new leader accepts this many sessions without a noticeable delay. */
  private static final int UNDELAYED_SESSIONS = 100;

  private static final long NANOS_PER_SESSION = 2 * NanoTimes.MILLI;

  /** The part of the window that is reserved for the agents that are not idle. */
  private static final double HEAD_START = 0.3;

  /** How long a coordinator counts as busy after it has asked for a window. */
  private static final long BUSY_DURATION = 20 * NanoTimes.SECOND;

  private static final long BUSY_EXTRA_TIMEOUT = 8 * NanoTimes.SECOND;

  private final RandomGenerator random;
  private long startedAt = NanoTimes.DISTANT_PAST;
  private long window;
  private long requestedWindow;
  private long leaderBusyUntil = NanoTimes.DISTANT_PAST;
  private double position;

  ReconnectStagger(RandomGenerator random) {
    this.random = random;
  }

  /** Starts the delay, unless it has already been started since the agent was last connected. */
  void onLeaderLost(KnownLeader hint, long now) {
    if (startedAt == NanoTimes.DISTANT_PAST) {
      onNewLeader(hint, now);
    }
  }

  /** Starts the delay again, because a new leader's grace period also starts again. */
  void onNewLeader(KnownLeader hint, long now) {
    if (hint.sessions() > UNDELAYED_SESSIONS) {
      startedAt = now;
      window = (hint.sessions() - UNDELAYED_SESSIONS) * NANOS_PER_SESSION;
      requestedWindow = Math.max(0, hint.reconnectWindowMillis()) * NanoTimes.MILLI;
      recordLoad(hint, now);
      position = HEAD_START + (1 - HEAD_START) * random.nextDouble();
    }
  }

  /**
   * Ends the delay. A leader can also be busy without a leader change, if many agents start at
   * once.
   */
  void onWelcome(KnownLeader leader, long now) {
    cancel();
    recordLoad(leader, now);
  }

  private void recordLoad(KnownLeader hint, long now) {
    if (hint.reconnectWindowMillis() > 0) {
      leaderBusyUntil = now + BUSY_DURATION;
    }
  }

  /** Ends the delay, because the agent is not idle. */
  void cancel() {
    startedAt = NanoTimes.DISTANT_PAST;
  }

  /** Returns the earliest time at which a stream may be opened. */
  long endsAt(SessionTiming timing) {
    return startedAt == NanoTimes.DISTANT_PAST
        ? startedAt
        : startedAt
            + (long) (position * Math.max(requestedWindow, Math.min(window, timing.keepAlive())));
  }

  /**
   * Returns how much longer than usual any agent waits for a response from a busy leader. A new
   * stream would only add to that leader's backlog.
   */
  long extraTimeout(long waitingSince) {
    return waitingSince < leaderBusyUntil ? BUSY_EXTRA_TIMEOUT : 0;
  }
}
