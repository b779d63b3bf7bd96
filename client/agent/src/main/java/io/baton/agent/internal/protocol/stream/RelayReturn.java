package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.connection.internal.AddressSelector;

/** Decides when a relayed stream is replaced by a direct one. Each attempt doubles the delay. */
final class RelayReturn {
  private static final long MIN_DELAY = NanoTimes.SECOND;
  private static final long MAX_DELAY = 60 * NanoTimes.SECOND;

  private long welcomedAt;
  private long delay = MIN_DELAY;
  private boolean due;
  private boolean underWay;

  void onOpen() {
    underWay = false;
  }

  void onWelcome(long now) {
    welcomedAt = now;
  }

  /** The agent leaves a relay right after a renewal, when a failed attempt does the least harm. */
  void onAck(long now, Connections connections, AddressSelector leaders) {
    if (!connections.isRelayed()) {
      delay = MIN_DELAY;
    } else if (now - welcomedAt >= delay) {
      due = leaders.hasUsableLeader() && connections.isConnected(leaders.leader());
    }
  }

  /**
   * Returns whether an attempt is due. An attempt that is not made now waits for the next renewal.
   */
  boolean takeDue() {
    boolean wasDue = due;
    due = false;
    return wasDue;
  }

  /** Marks the stream that has just been opened as an attempt to return. */
  void begin() {
    delay = Math.min(MAX_DELAY, 2 * delay);
    underWay = true;
  }

  boolean isUnderWay() {
    return underWay;
  }
}
