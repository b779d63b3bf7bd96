package io.baton.coordinator.state.job;

import io.baton.coordinator.state.model.Entity;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The run record of a job. Times are Unix milliseconds, and 0 means none. See {@code JobRecord} in
 * types.proto.
 *
 * @param account the account whose quota the record counts against, or empty if there is none
 * @param last the latest attempt at a due time of the schedule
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
    long scheduledMillis,
    JobSupervision supervision)
    implements Entity {
  /** The maximum lateness that is assumed for a job without a schedule. */
  private static final long DEFAULT_LATENESS_MILLIS = 3_600_000;

  /** A condition of a job that needs an operator's attention. See {@link #problems}. */
  public enum Problem {
    /** The job is overdue. */
    MISSED,
    /** The latest run failed. */
    FAILED,
    /** The latest run was interrupted. */
    INTERRUPTED,
    /** The current run takes far longer than the schedule allows. */
    OVERRUN,
    /** The latest due time that was claimed is far ahead of the leader's clock. */
    FUTURE_RECORD,
    /** The members keep registering different schedules. */
    SCHEDULE_CONFLICT
  }

  /** Returns the record of a job that has no run and no schedule. */
  public static JobState empty(String group, String name, String account) {
    return new JobState(
        group, name, account, JobAttempt.NONE, 0, 0, JobTiming.NONE, 0, JobSupervision.NONE);
  }

  @Override
  public Key key() {
    return new Key(Kind.JOB, group, name, 0);
  }

  public JobControl control() {
    return supervision.control();
  }

  /** Returns the requested run if it is running, and otherwise the latest scheduled attempt. */
  public JobAttempt current() {
    return isRunningRequest() ? control().requestedRun() : last;
  }

  public boolean isRunningRequest() {
    return control().requestedRun().isRunning();
  }

  /**
   * Returns whether a due time was reported as missed, neither it nor a later one was claimed, and
   * no requested run has succeeded since.
   */
  public boolean isOverdue() {
    return missedDueMillis > Math.max(last.dueMillis(), control().remediedDueMillis());
  }

  /** Returns the job's problems. Every list, metric and page shows the result of this method. */
  public Set<Problem> problems() {
    JobAttempt.Status latest =
        current().isRunning()
            ? JobAttempt.Status.RUNNING
            : supervision.runs().latestStatus(last.status());
    Set<Problem> problems = EnumSet.noneOf(Problem.class);
    for (Problem problem : Problem.values()) {
      boolean applies =
          switch (problem) {
            case MISSED -> isOverdue();
            case FAILED -> latest == JobAttempt.Status.FAILED;
            case INTERRUPTED -> latest == JobAttempt.Status.INTERRUPTED;
            case OVERRUN -> supervision.runs().overrun();
            case FUTURE_RECORD -> supervision.claimed().ahead();
            case SCHEDULE_CONFLICT -> supervision.scheduleChanges().isConflict();
          };
      if (applies) {
        problems.add(problem);
      }
    }
    return problems;
  }

  /** Returns whether a due time must not run, because the job is suspended, or was at that time. */
  public boolean isSuspendedAt(long dueMillis) {
    return control().suspended()
        || (dueMillis > last.dueMillis() && dueMillis <= control().passedMillis());
  }

  /**
   * Returns whether members that have seen the latest due time as taken should read the record
   * again: its attempt never began, or it is far ahead, and a request may set it aside.
   */
  public boolean needsRereading() {
    return !last.isRunning()
        && (supervision.runs().isWithdrawn(last.dueMillis()) || supervision.claimed().ahead());
  }

  /** Returns the schedule's maximum lateness, or a default if that is unknown. */
  public long latenessMillis() {
    return schedule.maxLatenessMillis() > 0
        ? schedule.maxLatenessMillis()
        : DEFAULT_LATENESS_MILLIS;
  }

  /**
   * Returns whether a due time is expected that has been neither claimed nor reported as missed.
   */
  public boolean awaitsRun() {
    return schedule.nextDueMillis() > handledMillis() && !isSuspendedAt(schedule.nextDueMillis());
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

  /**
   * Returns a copy in which the running attempt has ended.
   *
   * @param runsKept the number of recent runs to keep, which is 0 below feature level 4
   */
  public JobState ended(JobAttempt.Result result, long nowMillis, int runsKept) {
    JobAttempt attempt = current();
    JobRuns.Run run =
        new JobRuns.Run(
            attempt.dueMillis(),
            isRunningRequest(),
            result.status(),
            result.neverBegan(),
            attempt.member(),
            attempt.startedMillis(),
            nowMillis);
    JobSupervision next = supervision.with(supervision.runs().ended(run, runsKept));
    if (result.status() != JobAttempt.Status.SUCCEEDED) {
      next = next.with(JobSupervision.Admission.NONE);
    }
    return isRunningRequest()
        ? with(next.with(control().ended(result, nowMillis, unfinishedMillis())))
        : with(next).scheduledRunEnded(result, nowMillis);
  }

  /** Returns the latest due time that was missed or has not succeeded. */
  private long unfinishedMillis() {
    boolean unsuccessful =
        last.status() == JobAttempt.Status.FAILED || last.status() == JobAttempt.Status.INTERRUPTED;
    return Math.max(missedDueMillis, unsuccessful ? last.dueMillis() : 0);
  }

  private JobState scheduledRunEnded(JobAttempt.Result result, long nowMillis) {
    JobState ended = with(last.ended(result, nowMillis));
    return schedule.hasFixedDelay() ? ended.expecting(ended.dueAfterDelay(nowMillis)) : ended;
  }

  /** Returns a copy in which a due time is reported as missed. It can still be claimed. */
  public JobState missed(long dueMillis) {
    return withMissed(Math.max(missedDueMillis, dueMillis));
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

  /** Returns a copy that no longer expects a due time that has fallen into a suspension. */
  public JobState passedInSuspension(long dueMillis, long nowMillis) {
    if (!schedule.hasFixedDelay()) {
      return passed(dueMillis);
    }
    return dueMillis < schedule.nextDueMillis() ? this : passedUntil(nowMillis);
  }

  /** Returns a copy that is not suspended, and does not make up the due times until now. */
  public JobState resumed(long nowMillis) {
    JobState job = with(control().withSuspended(false));
    return schedule.hasFixedDelay() && schedule.nextDueMillis() > nowMillis
        ? job
        : job.passedUntil(nowMillis);
  }

  private JobState passedUntil(long nowMillis) {
    return with(control().passedUntil(nowMillis)).withDelayRecomputed(nowMillis);
  }

  /**
   * Returns a copy that continues after the given due time, which counts as done. Its outcome is
   * unknown, so it cannot be retried.
   */
  public JobState continuingAfter(long dueMillis, long nowMillis) {
    JobAttempt done =
        new JobAttempt(
            dueMillis, JobAttempt.Status.NEVER_RUN, dueMillis == 0 ? 0 : 1, "", 0, 0, 0, "");
    long succeeded = succeededDueMillis <= dueMillis ? succeededDueMillis : 0;
    return withRuns(done, succeeded, missedDueMillis)
        .passed(dueMillis)
        .withDelayRecomputed(nowMillis);
  }

  /** Returns the latest of the times that {@link #withMarksUpTo} corrects. */
  public long latestMarkMillis() {
    long reported = Math.max(missedDueMillis, control().remediedDueMillis());
    return Math.max(reported, Math.max(scheduledMillis, control().passedMillis()));
  }

  /**
   * Returns a copy in which the times after the limit, other than those of claims, are reset. That
   * can at worst repeat a report, but never a run.
   */
  public JobState withMarksUpTo(long limitMillis, long nowMillis) {
    JobState job = this;
    if (missedDueMillis > limitMillis) {
      job = job.withMissed(0);
    }
    if (control().remediedDueMillis() > limitMillis) {
      job = job.with(job.control().remediedUntil(0));
    }
    if (scheduledMillis > limitMillis) {
      job = job.with(schedule, nowMillis);
    }
    return control().passedMillis() > limitMillis ? job.passedUntil(nowMillis) : job;
  }

  public JobState with(JobControl next) {
    return with(supervision.with(next));
  }

  public JobState with(JobSupervision next) {
    return new JobState(
        group,
        name,
        account,
        last,
        succeededDueMillis,
        missedDueMillis,
        schedule,
        scheduledMillis,
        next);
  }

  private JobState with(JobTiming timing, long sinceMillis) {
    return new JobState(
        group,
        name,
        account,
        last,
        succeededDueMillis,
        missedDueMillis,
        timing,
        sinceMillis,
        supervision);
  }

  private JobState with(JobAttempt attempt) {
    long succeeded =
        attempt.status() == JobAttempt.Status.SUCCEEDED ? attempt.dueMillis() : succeededDueMillis;
    return withRuns(attempt, succeeded, missedDueMillis);
  }

  private JobState withDelayRecomputed(long nowMillis) {
    return schedule.hasFixedDelay() && !last.isRunning()
        ? expecting(dueAfterDelay(nowMillis))
        : this;
  }

  private JobState withMissed(long dueMillis) {
    return withRuns(last, succeededDueMillis, dueMillis);
  }

  private JobState withRuns(JobAttempt attempt, long succeeded, long missed) {
    return new JobState(
        group, name, account, attempt, succeeded, missed, schedule, scheduledMillis, supervision);
  }

  /** The recorded end is capped, because it may come from a leader whose clock was ahead. */
  private long dueAfterDelay(long nowMillis) {
    long passed = control().passedMillis();
    long due =
        last.status() == JobAttempt.Status.NEVER_RUN && passed == 0
            ? nowMillis
            : Math.min(Math.max(last.endedMillis(), passed), nowMillis)
                + schedule.fixedDelayMillis();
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
}
