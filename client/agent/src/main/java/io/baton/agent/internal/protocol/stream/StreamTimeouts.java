package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.connection.internal.AddressSelector;

/**
 * Decides when a silent stream is tested, and when it is abandoned.
 *
 * <p>A stream times out after two keepalive intervals of silence. The {@link Connections} are
 * tested before that. If the stream's connection works, the log is slow, and the timeout follows
 * the recent commits. A Welcome and an acknowledgement each need a commit, so with slow disks a
 * fixed timeout would end every stream before either could arrive.
 */
final class StreamTimeouts {
  /** The minimum time that a stream may take to open before it is abandoned. */
  private static final long MIN_CONNECT_TIMEOUT = 500 * NanoTimes.MILLI;

  /** A wake-up that is later than this shows that the process was paused. */
  private static final long PAUSE_THRESHOLD = 100 * NanoTimes.MILLI;

  /** The minimum time by which a response must be late before the connections are tested. */
  private static final long MIN_CHECK_INTERVAL = 250 * NanoTimes.MILLI;

  private static final long MAX_COMMIT_TIMEOUT = 16 * NanoTimes.SECOND;

  private final AddressSelector leaders;
  private final ReconnectStagger stagger;
  private long lastReceivedAt;
  private long checkedAt = NanoTimes.DISTANT_PAST;
  private long extendedAt = NanoTimes.DISTANT_PAST;
  private long wakeAt = NanoTimes.NEVER;
  private long commitTimeout;

  /** Whether the stream's connection worked when a response was last overdue. */
  private boolean connectionWorks;

  StreamTimeouts(AddressSelector leaders, ReconnectStagger stagger) {
    this.leaders = leaders;
    this.stagger = stagger;
  }

  long lastReceivedAt() {
    return lastReceivedAt;
  }

  void onReceived(long now) {
    lastReceivedAt = now;
  }

  /** Leaves ample room, because the times of slow commits vary widely. */
  void onResponse(long latency) {
    commitTimeout = Math.min(MAX_COMMIT_TIMEOUT, Math.max(4 * latency, commitTimeout / 4));
  }

  void onChecked(long now, boolean works) {
    checkedAt = now;
    connectionWorks = works;
  }

  void onTimeout(long now) {
    if (connectionWorks) {
      commitTimeout = Math.min(MAX_COMMIT_TIMEOUT, 4 * (now - lastReceivedAt));
    }
  }

  /** Records the latest extension. The distant past means that acknowledgements arrive again. */
  void onExtended(long time) {
    extendedAt = time;
  }

  boolean isExtendedAt(long time, SessionTiming timing) {
    return extendedAt > time - 4 * timing.keepAlive();
  }

  void expectWakeAt(long time) {
    wakeAt = time;
  }

  /** Returns when the connections must next be tested. */
  long overdueAt(SessionTiming timing, boolean opening) {
    return Math.min(checkAt(timing, opening), timeoutAt(timing, opening));
  }

  /**
   * Discounts the time during which this process was paused, so that it does not count towards the
   * coordinator's timeout. Only the lateness of the wake-up is discounted. If every long wait were,
   * the timeout would never expire.
   */
  void discountLocalPause(long now) {
    long late = now - wakeAt;
    if (wakeAt != NanoTimes.NEVER && late > PAUSE_THRESHOLD) {
      lastReceivedAt = Math.min(now, lastReceivedAt + late);
    }
    wakeAt = NanoTimes.NEVER;
  }

  long timeoutAt(SessionTiming timing, boolean opening) {
    return lastReceivedAt
        + busyLeaderDelay()
        + Math.max(
            connectionWorks ? commitTimeout : 0,
            opening
                ? Math.max(MIN_CONNECT_TIMEOUT, timing.connectTimeout())
                : 2 * timing.keepAlive());
  }

  private long checkAt(SessionTiming timing, boolean opening) {
    long expectedAt = lastReceivedAt + busyLeaderDelay() + (opening ? 0 : timing.keepAlive());
    long next =
        Math.max(expectedAt, checkedAt) + Math.max(MIN_CHECK_INTERVAL, timing.keepAlive() / 4);
    // While extensions are confirmed on time, one check for each of them is enough.
    return extendedAt <= checkedAt ? Math.max(next, extendedAt + timing.keepAlive() * 5 / 4) : next;
  }

  private long busyLeaderDelay() {
    return leaders.hasUsableLeader() ? stagger.extraTimeout(lastReceivedAt) : 0;
  }
}
