package io.baton.agent.job;

import io.baton.agent.lock.LockRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The name and options of a job. Immutable.
 *
 * <pre>{@code
 * Job.named("invoices").maxLateness(Duration.ofHours(6)).maxAttempts(3)
 * }</pre>
 */
public final class Job {
  private static final Duration MAX_DURATION = Duration.ofDays(366);

  private final String name;
  private final Duration maxLateness;
  private final int maxAttempts;
  private final Duration retryDelay;
  private final @Nullable Duration maxRunTime;
  private final boolean haltWhenStuck;
  private final Clock clock;
  private final @Nullable Instant dueSince;

  private Job(
      String name,
      Duration maxLateness,
      int maxAttempts,
      Duration retryDelay,
      @Nullable Duration maxRunTime,
      boolean haltWhenStuck,
      Clock clock,
      @Nullable Instant dueSince) {
    this.name = name;
    this.maxLateness = maxLateness;
    this.maxAttempts = maxAttempts;
    this.retryDelay = retryDelay;
    this.maxRunTime = maxRunTime;
    this.haltWhenStuck = haltWhenStuck;
    this.clock = clock;
    this.dueSince = dueSince;
  }

  /**
   * Returns a job that may start up to an hour late, and is not retried.
   *
   * @param name the job's name within its group: 1 to 255 characters without control characters
   * @throws IllegalArgumentException if the name is invalid
   */
  public static Job named(String name) {
    String lockName = LockRequest.of(name).name();
    return new Job(
        lockName,
        Duration.ofHours(1),
        1,
        Duration.ofSeconds(10),
        null,
        false,
        Clock.systemUTC(),
        null);
  }

  /** Returns the job's name. */
  public String name() {
    return name;
  }

  /**
   * Returns a copy with the given maximum lateness. A due time that has not started within that
   * time is reported as missed. The same limit applies to a retry, from when the retry is due.
   *
   * @throws IllegalArgumentException unless the limit is between one second and 366 days
   */
  public Job maxLateness(Duration limit) {
    requireInRange("maxLateness", limit, Duration.ofSeconds(1));
    return new Job(
        name, limit, maxAttempts, retryDelay, maxRunTime, haltWhenStuck, clock, dueSince);
  }

  /** Returns how long after its due time a run may start. */
  public Duration maxLateness() {
    return maxLateness;
  }

  /**
   * Returns a copy that retries a failed or interrupted run, on any member. An earlier attempt may
   * have done some or all of its work, and may still be running in a process that was paused. The
   * task must therefore be idempotent, or fenced with {@link JobRun#epoch}.
   *
   * @param attempts the number of attempts per due time, including the first
   * @throws IllegalArgumentException if the number is less than 1
   */
  public Job maxAttempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("maxAttempts: must be at least 1, but is " + attempts);
    }
    return new Job(
        name, maxLateness, attempts, retryDelay, maxRunTime, haltWhenStuck, clock, dueSince);
  }

  /** Returns the number of attempts per due time, including the first. */
  public int maxAttempts() {
    return maxAttempts;
  }

  /**
   * Returns a copy with the given delay between a failed attempt and its retry. The default is ten
   * seconds. An interrupted attempt is retried without a delay.
   *
   * @throws IllegalArgumentException unless the delay is between zero and 366 days
   */
  public Job retryDelay(Duration delay) {
    requireInRange("retryDelay", delay, Duration.ZERO);
    return new Job(
        name, maxLateness, maxAttempts, delay, maxRunTime, haltWhenStuck, clock, dueSince);
  }

  /** Returns the delay between a failed attempt and its retry. */
  public Duration retryDelay() {
    return retryDelay;
  }

  /**
   * Returns a copy whose runs end after the given time. Such a run becomes invalid, is interrupted
   * and is recorded as interrupted. The job's next run can then start on another member, even if
   * the task has not returned. By default, there is no limit.
   *
   * @throws IllegalArgumentException unless the limit is between one second and 366 days
   */
  public Job maxRunTime(Duration limit) {
    requireInRange("maxRunTime", limit, Duration.ofSeconds(1));
    return new Job(
        name, maxLateness, maxAttempts, retryDelay, limit, haltWhenStuck, clock, dueSince);
  }

  /** Returns how long a run may take, or empty if there is no limit. */
  public Optional<Duration> maxRunTime() {
    return Optional.ofNullable(maxRunTime);
  }

  /**
   * Returns a copy that halts the JVM if a run has become invalid, and its task ignores the
   * interrupt. Use it if two runs must never overlap, and the task cannot be fenced. The default is
   * false.
   */
  public Job haltWhenStuck(boolean halt) {
    return new Job(name, maxLateness, maxAttempts, retryDelay, maxRunTime, halt, clock, dueSince);
  }

  /** Returns whether a task that ignores the end of its run halts the JVM. */
  public boolean haltWhenStuck() {
    return haltWhenStuck;
  }

  /** Returns a copy that compares due times with the given clock instead of the system clock. */
  public Job clock(Clock wallClock) {
    return new Job(
        name,
        maxLateness,
        maxAttempts,
        retryDelay,
        maxRunTime,
        haltWhenStuck,
        Objects.requireNonNull(wallClock),
        dueSince);
  }

  /** Returns the clock that this member compares due times with. */
  public Clock clock() {
    return clock;
  }

  /**
   * Returns a copy that, if it is new, is due from the given time on, instead of from its
   * scheduling. Pass the time at which the process started, so that a slow start skips no run.
   */
  public Job dueSince(Instant time) {
    return new Job(
        name,
        maxLateness,
        maxAttempts,
        retryDelay,
        maxRunTime,
        haltWhenStuck,
        clock,
        Objects.requireNonNull(time));
  }

  /** Returns from when a new job is due, or empty if that is from its scheduling. */
  public Optional<Instant> dueSince() {
    return Optional.ofNullable(dueSince);
  }

  private static void requireInRange(String option, Duration value, Duration min) {
    if (value.compareTo(min) < 0 || value.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException(
          option + ": must be between " + min.toSeconds() + " s and 366 days, but is " + value);
    }
  }

  @Override
  public String toString() {
    return "job " + name;
  }
}
