package io.baton.run.job;

import io.baton.agent.job.Schedule;
import java.time.Duration;
import java.time.Instant;

/**
 * The two due times around the start of a process that another scheduler has started.
 *
 * <p>The latest one is claimed, unless the next is seconds away. Claiming the nearest would let a
 * slow start, or a run by hand, take a due time that has not come.
 *
 * @param latest the latest due time that is not after {@code start}
 * @param next the first due time after {@code start}
 */
public record DueTimeWindow(Instant latest, Instant start, Instant next) {
  private static final Duration MAX_EARLINESS = Duration.ofSeconds(10);

  /** Finds the window in a schedule that repeats at least every few years. */
  public static DueTimeWindow around(Instant start, Schedule schedule) {
    Duration lookBack = Duration.ofSeconds(1);
    while (schedule.next(start.minus(lookBack)).orElseThrow().isAfter(start)) {
      lookBack = lookBack.multipliedBy(4);
    }
    // A binary search, because a month of minutes may lie between the first match and the latest.
    long latest = after(schedule, start.minus(lookBack).toEpochMilli());
    long limit = start.toEpochMilli();
    for (long probe = latest; latest < limit; probe = latest + (limit - latest) / 2) {
      long next = after(schedule, probe);
      if (next <= limit) {
        latest = next;
      } else {
        limit = probe;
      }
    }
    return new DueTimeWindow(
        Instant.ofEpochMilli(latest), start, schedule.next(start).orElseThrow());
  }

  private static long after(Schedule schedule, long millis) {
    return schedule.next(Instant.ofEpochMilli(millis)).orElseThrow().toEpochMilli();
  }

  /**
   * Returns whether the start was meant for the next due time, by a scheduler whose clock is ahead.
   * The tolerance is small, because a start is far more often late than early.
   */
  public boolean isEarly() {
    Duration ahead = Duration.between(start, next);
    return ahead.compareTo(MAX_EARLINESS) <= 0
        && ahead.multipliedBy(6).compareTo(Duration.between(latest, next)) <= 0;
  }

  /** Returns the due time that the start was meant for. */
  public Instant dueTime() {
    return isEarly() ? next : latest;
  }

  /** Returns how long after {@link #dueTime} the start was, which is negative if it was early. */
  public Duration lateness() {
    return Duration.between(dueTime(), start);
  }
}
