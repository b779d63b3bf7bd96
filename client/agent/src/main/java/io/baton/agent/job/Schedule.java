package io.baton.agent.job;

import io.baton.agent.internal.job.ScheduleDescriptions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The due times of a job. Except with {@link #afterStart}, they do not depend on when a member
 * started, so all members compute the same ones. Due times have millisecond precision. Immutable.
 */
public final class Schedule {
  private static final Duration MAX_INTERVAL = Duration.ofDays(366);

  private final String description;
  private final Timing timing;

  /** Returns the schedule in a given zone. It is null unless the job's record fixes the zone. */
  private final @Nullable Function<ZoneId, Schedule> byZone;

  private record Timing(
      Function<Instant, Optional<Instant>> next,
      Function<Instant, Optional<Instant>> first,
      Duration delay,
      Optional<Duration> startDelay) {
    Timing(Function<Instant, Optional<Instant>> next, Function<Instant, Optional<Instant>> first) {
      this(next, first, Duration.ZERO, Optional.empty());
    }
  }

  private Schedule(String description, Timing timing, @Nullable Function<ZoneId, Schedule> byZone) {
    if (description.isEmpty()
        || description.length() > ScheduleDescriptions.MAX_CHARS
        || description.codePoints().anyMatch(Schedule::isUnprintable)) {
      throw new IllegalArgumentException(
          "the description of a schedule must have 1 to 255 characters, and no control characters");
    }
    this.description = description;
    this.timing = timing;
    this.byZone = byZone;
  }

  /**
   * Returns a schedule whose due times are the multiples of a period since the Unix epoch. A new
   * job runs immediately, for the current period.
   *
   * @throws IllegalArgumentException unless the period is between one millisecond and 366 days
   */
  public static Schedule fixedRate(Duration period) {
    long millis = intervalMillis("period", period);
    Function<Instant, Optional<Instant>> next =
        after ->
            Optional.of(
                Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), millis) + 1) * millis));
    return new Schedule(
        "every " + format(millis),
        new Timing(next, now -> next.apply(now.minusMillis(millis))),
        null);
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
        new Timing(
            after -> Optional.empty(), Optional::of, Duration.ofMillis(millis), Optional.empty()),
        null);
  }

  /**
   * Returns a schedule that is due a fixed time after a member has scheduled the job. If the job is
   * due before then already, the member shares that run. So members that start within the delay of
   * the first one cause one run, and a member that starts later causes another.
   *
   * @throws IllegalArgumentException unless the delay is between zero and 366 days
   */
  public static Schedule afterStart(Duration delay) {
    long millis = delay.isZero() ? 0 : intervalMillis("delay", delay);
    Function<Instant, Optional<Instant>> never = time -> Optional.empty();
    return new Schedule(
        format(millis) + " after a start",
        new Timing(never, never, Duration.ZERO, Optional.of(Duration.ofMillis(millis))),
        null);
  }

  /**
   * Returns a schedule of local times, such as those of a cron expression, in the time zone of the
   * job's record. The first member that schedules the job stores its JVM's default zone there, and
   * all other members follow it. To choose or change the zone, use {@link #inZone}, which also
   * describes the rules for daylight saving changes.
   *
   * @param description identifies the local times; see {@link #of}. The zone is appended to it
   * @param next returns the first local time strictly after its argument, or empty if there is none
   */
  public static Schedule inJobZone(
      String description, Function<LocalDateTime, Optional<LocalDateTime>> next) {
    return inJobZone(ZoneId.systemDefault(), zone -> inZone(description, zone, next));
  }

  /**
   * Returns a schedule that depends on the time zone of the job's record in any other way.
   *
   * @param initialZone the zone that this member stores if the record has none
   * @param byZone returns the schedule in a zone. Its description must end as that of {@link
   *     #inZone} does, with the zone in parentheses
   */
  public static Schedule inJobZone(ZoneId initialZone, Function<ZoneId, Schedule> byZone) {
    Schedule initial = byZone.apply(initialZone);
    return new Schedule(initial.description, initial.timing, byZone);
  }

  /**
   * Returns a schedule of local times in the given time zone, which replaces that of the record. It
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
    return of(
        ScheduleDescriptions.inZone(description, zone),
        new ZonedDueTimes(zone.getRules(), next)::next);
  }

  /**
   * Returns a schedule that is due whenever one of its parts is.
   *
   * @throws IllegalArgumentException if there is no part, or if one of several is a fixed delay
   */
  public static Schedule anyOf(List<Schedule> schedules) {
    List<Schedule> parts = List.copyOf(schedules);
    if (parts.size() == 1) {
      return parts.get(0);
    }
    if (parts.isEmpty() || parts.stream().anyMatch(part -> !part.delay().isZero())) {
      throw new IllegalArgumentException(
          "anyOf needs at least one schedule, and cannot combine a fixed delay with another one");
    }
    return new Schedule(
        ScheduleDescriptions.ofParts(parts.stream().map(Schedule::description).toList()),
        new Timing(
            after -> least(parts, part -> part.next(after)),
            now -> least(parts, part -> part.first(now)),
            Duration.ZERO,
            least(parts, Schedule::startDelay)),
        parts.stream().anyMatch(Schedule::followsJobZone)
            ? zone -> anyOf(parts.stream().map(part -> part.withJobZone(zone)).toList())
            : null);
  }

  private static <T extends Comparable<T>> Optional<T> least(
      List<Schedule> parts, Function<Schedule, Optional<T>> value) {
    return parts.stream().flatMap(part -> value.apply(part).stream()).min(Comparable::compareTo);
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
    return new Schedule(description, new Timing(next, next), null);
  }

  /** Returns whether the job's record fixes this schedule's time zone; see {@link #inJobZone}. */
  public boolean followsJobZone() {
    return byZone != null;
  }

  /**
   * Returns the schedule as it is for a job in the given zone, which is also the zone that it
   * stores in a record without one. A schedule that does not follow the job's zone is unchanged.
   */
  public Schedule withJobZone(ZoneId zone) {
    return byZone == null ? this : inJobZone(zone, byZone);
  }

  /** Returns the text that identifies this schedule. */
  public String description() {
    return description;
  }

  /** Returns the first due time after the given time. It is always empty for a fixed delay. */
  public Optional<Instant> next(Instant after) {
    return timing.next().apply(after);
  }

  /** Returns the first due time of a job that is new at the given time. */
  public Optional<Instant> first(Instant now) {
    return timing.first().apply(now);
  }

  /** Returns the delay of a {@link #fixedDelay} schedule, and zero for any other schedule. */
  public Duration delay() {
    return timing.delay();
  }

  /** Returns the delay of an {@link #afterStart} schedule, or the shortest one of its parts. */
  public Optional<Duration> startDelay() {
    return timing.startDelay();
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
