package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * The run record of a job. Times are Unix milliseconds, and 0 means none. See {@code JobRecord} in
 * types.proto.
 *
 * @param account the account whose quota the record counts against, or empty if there is none
 * @param scheduledMillis when the current schedule was first registered
 */
public record JobState(
    String group,
    String name,
    String account,
    JobAttempt last,
    long succeededDueMillis,
    long missedDueMillis,
    JobTiming schedule,
    long scheduledMillis)
    implements Entity {

  /** Returns the record of a job that has no run and no schedule. */
  public static JobState empty(String group, String name, String account) {
    return new JobState(group, name, account, JobAttempt.NONE, 0, 0, JobTiming.NONE, 0);
  }

  @Override
  public Key key() {
    return new Key(Kind.JOB, group, name, 0);
  }

  /**
   * Returns whether a due time was reported as missed, and neither it nor a later one was claimed.
   */
  public boolean isOverdue() {
    return missedDueMillis > last.dueMillis();
  }

  /** Returns whether the job is overdue, or its latest run failed or was interrupted. */
  public boolean hasProblem() {
    return isOverdue() || last.isUnsuccessful();
  }

  /**
   * Returns whether a due time is expected that has been neither claimed nor reported as missed.
   */
  public boolean awaitsRun() {
    return schedule.nextDueMillis() > handledMillis();
  }

  /** Returns the time after which the expected due time counts as missed. */
  public long deadlineMillis() {
    return Math.max(schedule.nextDueMillis(), scheduledMillis) + schedule.maxLatenessMillis();
  }

  /** Returns whether registering the given schedule would replace the current one. */
  public boolean isRescheduledBy(@Nullable JobTiming requested) {
    return requested != null && !requested.description().equals(schedule.description());
  }

  /** Returns a copy in which the given attempt is running. */
  public JobState started(JobAttempt attempt) {
    return with(attempt).passed(attempt.dueMillis());
  }

  /** Returns a copy in which the running attempt has ended. */
  public JobState ended(JobAttempt.Result result, long nowMillis) {
    JobState ended = with(last.ended(result, nowMillis));
    return schedule.hasFixedDelay() ? ended.expecting(ended.dueAfterDelay(nowMillis)) : ended;
  }

  /** Returns a copy in which a due time is reported as missed. It can still be claimed. */
  public JobState missed(long dueMillis) {
    return new JobState(
        group,
        name,
        account,
        last,
        succeededDueMillis,
        Math.max(missedDueMillis, dueMillis),
        schedule,
        scheduledMillis);
  }

  /** Returns a copy in which a due time is reported as missed, and is no longer expected. */
  public JobState skipped(long dueMillis) {
    return missed(dueMillis).passed(dueMillis);
  }

  /**
   * Returns a copy with the given schedule, or this record if it is null. Under an unchanged
   * schedule the expected due time can only move earlier, so that a starting member does not hide
   * one that is still to be run.
   */
  public JobState registered(@Nullable JobTiming requested, long nowMillis) {
    if (requested == null) {
      return this;
    }
    boolean changed = isRescheduledBy(requested);
    long expected = changed ? 0 : schedule.nextDueMillis();
    JobState job = with(requested, changed ? nowMillis : scheduledMillis);
    if (requested.hasFixedDelay() && last.isRunning()) {
      return job.expecting(0);
    }
    long next =
        requested.hasFixedDelay() ? job.dueAfterDelay(nowMillis) : requested.nextDueMillis();
    return job.expecting(
        next > handledMillis() && (expected == 0 || next < expected) ? next : expected);
  }

  /** The recorded end is capped, because it may come from a leader whose clock was ahead. */
  private long dueAfterDelay(long nowMillis) {
    long due =
        last.status() == JobAttempt.Status.NEVER_RUN
            ? nowMillis
            : Math.min(last.endedMillis(), nowMillis) + schedule.fixedDelayMillis();
    return Math.max(due, handledMillis() + 1);
  }

  private long handledMillis() {
    return Math.max(last.dueMillis(), missedDueMillis);
  }

  private JobState passed(long dueMillis) {
    return schedule.nextDueMillis() <= dueMillis ? expecting(0) : this;
  }

  private JobState expecting(long dueMillis) {
    return with(schedule.expecting(dueMillis), scheduledMillis);
  }

  private JobState with(JobTiming timing, long sinceMillis) {
    return new JobState(
        group, name, account, last, succeededDueMillis, missedDueMillis, timing, sinceMillis);
  }

  private JobState with(JobAttempt attempt) {
    long succeeded =
        attempt.status() == JobAttempt.Status.SUCCEEDED ? attempt.dueMillis() : succeededDueMillis;
    return new JobState(
        group, name, account, attempt, succeeded, missedDueMillis, schedule, scheduledMillis);
  }
}
