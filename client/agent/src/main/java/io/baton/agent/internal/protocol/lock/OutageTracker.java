package io.baton.agent.internal.protocol.lock;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Tracks for how long a member has been unable to send lock requests: it has no working stream, or
 * has not joined its group.
 */
public final class OutageTracker {
  private long since = NanoTimes.NEVER;

  /** Records the start of an outage. Does nothing if one has already begun. */
  public void begin(long at) {
    since = Math.min(since, at);
  }

  public void end() {
    since = NanoTimes.NEVER;
  }

  /** Returns the length of the current outage, or 0 if there is none. */
  public long lengthAt(long now) {
    return now > since ? now - since : 0;
  }
}
