package io.baton.agent.internal.protocol.health;

import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * The latest stop and the latest start of a member's work, in agent time.
 *
 * @param stop null if no work has stopped
 * @param uncertainNanos how much earlier the work may have started, unnoticed by its checks
 * @param sentAt the time from which a report counts the ages
 */
public record WorkTimes(
    @Nullable Stop stop, long startEpoch, long startedAt, long uncertainNanos, long sentAt) {
  /** Stands for a time at which the work last ran, if nothing shows when that was. */
  public static final long UNKNOWN = NanoTimes.DISTANT_PAST;

  /**
   * The bounds of the time at which work has stopped.
   *
   * @param lastWorkedAt may be {@link #UNKNOWN}
   */
  public record Stop(long epoch, long lastWorkedAt, long stoppedAt) {}

  public WorkTimes sentAt(long now) {
    return new WorkTimes(stop, startEpoch, startedAt, uncertainNanos, now);
  }

  public long ageMillis(long time) {
    return (sentAt - time) / NanoTimes.MILLI;
  }
}
