package io.baton.agent.job;

import io.baton.agent.Grant;
import io.baton.agent.lock.LockLostException;
import java.time.Duration;
import java.time.Instant;

/**
 * One attempt to run a job for a due time. Thread-safe.
 *
 * <p>A run holds the job's lock, and loses it if the member is partitioned or paused for longer
 * than the group's TTL, if an operator releases the lock, or after the job's {@linkplain
 * Job#maxRunTime(Duration) maximum run time}. The run then becomes invalid, and its task is
 * interrupted shortly afterwards.
 */
public interface JobRun extends Grant {
  /** Returns the job's name. */
  String name();

  /** Returns the time for which this run was scheduled. It is the same for every attempt. */
  Instant dueTime();

  /**
   * Returns whether {@link #dueTime} is a due time of the schedule. A requested run repeats the
   * job's latest due time if that was missed or did not succeed. Otherwise it is an extra run,
   * whose due time is the time of the request.
   */
  default boolean isScheduled() {
    return !isRequested();
  }

  /**
   * Returns whether the run has exceeded the job's {@linkplain Job#maxRunTime(Duration) maximum run
   * time}. It then counts as interrupted even if its task returns, and a fence rolls it back.
   */
  default boolean hasTimedOut() {
    return false;
  }

  /**
   * Returns whether an operator has requested this run with {@code baton jobs run}, or the
   * application has called a Spring job's method directly.
   */
  default boolean isRequested() {
    return false;
  }

  /** Returns the number of this attempt at the due time, starting at 1. */
  int attempt();

  /**
   * Returns the fencing token, which is greater than that of every earlier attempt of this job. It
   * is not comparable with the epoch of a lease.
   */
  @Override
  long epoch();

  /** Returns how long the run's lock stays valid without another renewal, or zero if it is lost. */
  @Override
  Duration remaining();

  /**
   * Verifies that the run's lock is currently valid.
   *
   * @throws LockLostException if the lock is not valid
   */
  @Override
  default void assertValid() {
    if (!isValid()) {
      throw new LockLostException(name(), epoch());
    }
  }
}
