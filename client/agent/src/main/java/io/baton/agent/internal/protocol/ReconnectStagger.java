package io.baton.agent.internal.protocol;

import java.util.random.RandomGenerator;

/**
 * Delays the reconnection of an idle agent after a leader change in a large cluster. Without it,
 * the agents whose leases are running out would queue behind all the standbys.
 *
 * <p>The delay is at most one keepalive interval. A new leader waits for more than two before it
 * expires a session (protocol rule 9).
 */
final class ReconnectStagger {
  /** A new leader accepts this many sessions without a noticeable delay. */
  private static final int UNDELAYED_SESSIONS = 100;

  private static final long NANOS_PER_SESSION = 2 * NanoTimes.MILLI;

  /** The part of the window that is reserved for the agents that are not idle. */
  private static final double HEAD_START = 0.4;

  private final RandomGenerator random;
  private long startedAt = NanoTimes.DISTANT_PAST;
  private long window;
  private double position;

  ReconnectStagger(RandomGenerator random) {
    this.random = random;
  }

  /** Starts the delay, unless it has already been started since the agent was last connected. */
  void onLeaderLost(int sessions, long now) {
    if (startedAt == NanoTimes.DISTANT_PAST) {
      onNewLeader(sessions, now);
    }
  }

  /** Starts the delay again, because a new leader's grace period also starts again. */
  void onNewLeader(int sessions, long now) {
    if (sessions > UNDELAYED_SESSIONS) {
      startedAt = now;
      window = (sessions - UNDELAYED_SESSIONS) * NANOS_PER_SESSION;
      position = HEAD_START + (1 - HEAD_START) * random.nextDouble();
    }
  }

  /** Ends the delay, because the agent is connected or is not idle. */
  void cancel() {
    startedAt = NanoTimes.DISTANT_PAST;
  }

  /** Returns the earliest time at which a stream may be opened. */
  long endsAt(SessionTiming timing) {
    return startedAt == NanoTimes.DISTANT_PAST
        ? startedAt
        : startedAt + (long) (position * Math.min(window, timing.keepAlive()));
  }
}
