package io.baton.agent.job;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The due times of a job. They do not depend on when a member started, so all members compute the
 * same ones. Due times have millisecond precision. Immutable.
 */
public final class Schedule {
  private static final int MAX_DESCRIPTION_CHARS = 255;
  private static final Duration MAX_INTERVAL = Duration.ofDays(366);

  private final String description;
  private final Function<Instant, Optional<Instant>> next;
  private final Duration period;
  private final Duration delay;

  private Schedule(
      String description,
      Function<Instant, Optional<Instant>> next,
      Duration period,
      Duration delay) {
    if (description.isEmpty()
        || description.length() > MAX_DESCRIPTION_CHARS
        || description.codePoints().anyMatch(Schedule::isUnprintable)) {
      throw new IllegalArgumentException(
          "the description of a schedule must have 1 to 255 characters, and no control characters");
    }
    this.description = description;
    this.next = next;
    this.period = period;
    this.delay = delay;
  }

  /**
   * Returns a schedule whose due times are the multiples of a period since the Unix epoch. A new
   * job runs immediately, for the current period.
   *
   * @throws IllegalArgumentException unless the period is between one millisecond and 366 days
   */
  public static Schedule fixedRate(Duration period) {
    long millis = intervalMillis("period", period);
    return new Schedule(
        "every " + format(millis),
        after ->
            Optional.of(
                Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), millis) + 1) * millis)),
        Duration.ofMillis(millis),
        Duration.ZERO);
  }

  /**
   * Returns a schedule that is due a fixed time after the previous run has ended, on whichever
   * member. A new job runs immediately. A due time that was reported as missed is still run,
   * because there is no later one.
   *
   * @throws IllegalArgumentException unless the delay is between one millisecond and 366 days
   */
  public static Schedule fixedDelay(Duration delay) {
    long millis = intervalMillis("delay", delay);
    return new Schedule(
        format(millis) + " after each run",
        after -> Optional.empty(),
        Duration.ZERO,
        Duration.ofMillis(millis));
  }

  /**
   * Returns a schedule of local times in a time zone, such as those of a cron expression. It
   * handles daylight saving changes as follows:
   *
   * <ul>
   *   <li>Local times that the change skips are due once, at the moment of the change.
   *   <li>A local time that occurs twice is due only the first time, unless the schedule also has
   *       the same time in the hours before and after. An hourly job therefore runs every hour.
   * </ul>
   *
   * @param description identifies the local times; see {@link #of}. The zone is appended to it
   * @param zone the time zone, which must be the same on all members
   * @param next returns the first local time strictly after its argument, or empty if there is none
   */
  public static Schedule inZone(
      String description, ZoneId zone, Function<LocalDateTime, Optional<LocalDateTime>> next) {
    // "UTC", "Etc/UTC" and "GMT" must not look like different schedules.
    String id = zone.normalized().getId();
    return of(
        description + " (" + (id.equals("Z") ? "UTC" : id) + ")",
        new ZonedDueTimes(zone.getRules(), next)::next);
  }

  /**
   * Returns a schedule with arbitrary due times. A new job first runs at its next due time.
   *
   * @param description a text of up to 255 characters, which operators see. It must change whenever
   *     the due times change, so that the coordinators stop expecting the old ones
   * @param next returns the first due time strictly after its argument, or empty if there is none.
   *     It is called with arbitrary times, and must not depend on anything else
   * @throws IllegalArgumentException if the description is empty, too long or has control
   *     characters
   */
  public static Schedule of(String description, Function<Instant, Optional<Instant>> next) {
    return new Schedule(description, next, Duration.ZERO, Duration.ZERO);
  }

  /** Returns the text that identifies this schedule. */
  public String description() {
    return description;
  }

  /** Returns the first due time after the given time. It is always empty for a fixed delay. */
  public Optional<Instant> next(Instant after) {
    return next.apply(after);
  }

  /** Returns the first due time of a job that is new at the given time. */
  public Optional<Instant> first(Instant now) {
    return delay.isZero() ? next(now.minus(period)) : Optional.of(now);
  }

  /** Returns the delay of a {@link #fixedDelay} schedule, and zero for any other schedule. */
  public Duration delay() {
    return delay;
  }

  private static boolean isUnprintable(int codePoint) {
    return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
  }

  private static long intervalMillis(String name, Duration interval) {
    if (interval.compareTo(Duration.ofMillis(1)) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
      throw new IllegalArgumentException(
          name + ": must be between 1 ms and 366 days, but is " + interval);
    }
    return interval.toMillis();
  }

  /** Formats a duration such as {@code 1h30m}. Descriptions are stored, so this must not change. */
  private static String format(long millis) {
    return Duration.ofMillis(millis).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return description;
  }
}
