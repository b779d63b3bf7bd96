package io.baton.agent.internal.protocol.health;

import io.baton.agent.internal.protocol.time.NanoTimes;

/** The latest pause of the agent's process. The {@link WorkTimeline}s of all groups share it. */
public final class ProcessPauses {
  /** What the work does within this time after a pause does not show that it has gone on. */
  private static final long WAKING_NANOS = NanoTimes.SECOND;

  private long pausedFrom = NanoTimes.NEVER;
  private long awakeFrom = NanoTimes.DISTANT_PAST;

  /**
   * Records that the process has not run between two times.
   *
   * @param from {@link WorkTimes#UNKNOWN} if the clock has missed the pause
   */
  public void onPause(long from, long now) {
    pausedFrom = from < awakeFrom ? Math.min(pausedFrom, from) : from;
    awakeFrom = now + WAKING_NANOS;
  }

  long pausedFrom() {
    return pausedFrom;
  }

  long awakeFrom() {
    return awakeFrom;
  }
}
