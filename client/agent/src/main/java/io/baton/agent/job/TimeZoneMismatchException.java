package io.baton.agent.job;

import io.baton.agent.internal.job.ScheduleDescriptions;
import java.time.Instant;
import java.time.ZoneId;

/**
 * Thrown by {@link Jobs#runOnce} for a due time that the schedule does not have in the time zone of
 * the job's record. The caller's scheduler works in another zone, so running the task would repeat
 * the work of the members in the job's zone. Nothing was claimed.
 */
public final class TimeZoneMismatchException extends IllegalStateException {
  private final ZoneId jobZone;

  /**
   * Creates the exception.
   *
   * @param name the job's name
   * @param dueTime the due time that was refused
   * @param jobZone the time zone of the job's record
   */
  public TimeZoneMismatchException(String name, Instant dueTime, ZoneId jobZone) {
    super(
        "cannot run job %s: %s is not a due time in the job's time zone, %s"
            .formatted(name, dueTime, ScheduleDescriptions.idOf(jobZone)));
    this.jobZone = jobZone;
  }

  /** Returns the time zone of the job's record. */
  public ZoneId jobZone() {
    return jobZone;
  }
}
