package io.baton.agent.internal.job;

import static io.baton.agent.internal.job.DueTimes.NONE;

import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobRequest.Action;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.util.OptionalLong;

/**
 * Decides one member's next step for a scheduled job. The steps follow from the job's record, so a
 * member that has just started continues where the others have stopped. Not thread-safe.
 */
public final class SchedulePlanner {
  /** How often an idle job is registered again, in case its record was deleted or restored. */
  private static final long REFRESH_MILLIS = 3_600_000;

  /**
   * How often the leader's clock is read while it delays a due time. It may have been corrected.
   */
  private static final long CLOCK_REFRESH_MILLIS = 10_000;

  /** How far ahead of the leader's clock the coordinators accept a due time. */
  private static final long MAX_AHEAD_MILLIS = 60_000;

  private final Job job;
  private final JobZone zone;
  private final JobView view;
  private final StartRun startRun;
  private DueTimes dueTimes;

  /** The due time that this member waits for. It outlasts outages and the loss of the record. */
  private long pendingMillis;

  /** The latest due time known to have been claimed, even if an older record was restored since. */
  private long claimedMillis = NONE;

  public SchedulePlanner(Job job, Schedule schedule, JobView view) {
    this.job = job;
    this.dueTimes = new DueTimes(schedule);
    this.zone = JobZone.ofScheduledJob(schedule);
    this.view = view;
    this.startRun = new StartRun(schedule);
    this.pendingMillis =
        job.dueSince().map(time -> dueTimes.first(time.toEpochMilli())).orElse(NONE);
  }

  public JobZone zone() {
    return zone;
  }

  /** Returns a {@link JobStep.Send} or a {@link JobStep.Wait}. */
  public JobStep next(long localMillis) {
    if (!zone.schedule().description().equals(dueTimes.schedule().description())) {
      dueTimes = new DueTimes(zone.schedule());
      pendingMillis = NONE;
    }
    long nowMillis = scheduleTime(localMillis);
    JobStatus status = view.status();
    startRun.update(status, nowMillis);
    if (status == null) {
      return register(NONE, localMillis);
    }
    if (view.isOutdated()) {
      return view.send(JobRequest.READ, localMillis);
    }
    JobStatus.LastRun last = status.lastRun();
    // A claim far in the future came from wrong clocks. Forget it once its record is deleted.
    boolean plausible = claimedMillis <= nowMillis + 2 * MAX_AHEAD_MILLIS;
    claimedMillis = Math.max(last.dueMillis(), plausible ? claimedMillis : NONE);

    if (last.outcome() == JobOutcome.RUNNING
        && (last.attempts() < job.maxAttempts() || dueTimes.isFixedDelay())) {
      return view.send(JobRequest.READ, localMillis);
    }
    OptionalLong untilRetry =
        last.dueMillis() == claimedMillis
            ? view.millisUntilRetry(job, localMillis)
            : OptionalLong.empty();
    if (untilRetry.equals(OptionalLong.of(0))) {
      return view.send(dueTimes.request(Action.CLAIM, job, last.dueMillis()), localMillis);
    }
    JobStep step = nextDueTime(status, nowMillis, localMillis);
    return step instanceof JobStep.Wait wait && untilRetry.isPresent()
        ? new JobStep.Wait(Math.min(wait.millis(), untilRetry.getAsLong()))
        : step;
  }

  /**
   * Returns the time to compare due times with: the earlier of this member's clock and the
   * leader's. One clock that is ahead therefore cannot start a job early, or supersede due times.
   * The leader computes the due times of a fixed delay, so its clock may lead by up to a minute.
   */
  private long scheduleTime(long localMillis) {
    return Math.min(
        view.leaderMillis(localMillis),
        localMillis + (dueTimes.isFixedDelay() ? MAX_AHEAD_MILLIS : 0));
  }

  private JobStep nextDueTime(JobStatus status, long nowMillis, long localMillis) {
    long handledMillis = Math.max(status.handledMillis(), claimedMillis);
    long expectedMillis = status.expected().dueMillis();
    if (!isRegistered(status.expected(), Math.max(nowMillis, handledMillis))
        || startRun.earlierOf(expectedMillis, handledMillis) != expectedMillis) {
      return register(handledMillis, localMillis);
    }
    pendingMillis = expectedMillis;
    if (pendingMillis != NONE && pendingMillis <= claimedMillis && !dueTimes.isFixedDelay()) {
      pendingMillis = dueTimes.after(claimedMillis);
    }
    if (pendingMillis != NONE && pendingMillis <= nowMillis) {
      long dueMillis = dueTimes.latest(pendingMillis, nowMillis);
      long lateMillis = nowMillis - Math.max(dueMillis, status.expected().scheduledMillis());
      boolean tooLate = lateMillis > job.maxLateness().toMillis() && !dueTimes.isFixedDelay();
      return view.send(
          dueTimes.request(tooLate ? Action.SKIP : Action.CLAIM, job, dueMillis), localMillis);
    }
    long untilDue = pendingMillis == NONE ? Long.MAX_VALUE : pendingMillis - nowMillis;
    boolean dueByLocalClock = pendingMillis != NONE && pendingMillis <= localMillis;
    long refreshMillis =
        dueByLocalClock && untilDue > CLOCK_REFRESH_MILLIS ? CLOCK_REFRESH_MILLIS : REFRESH_MILLIS;
    long untilRefresh = refreshMillis - view.ageMillis(localMillis);
    return untilRefresh <= 0
        ? register(handledMillis, localMillis)
        : whileIdle(Math.min(untilDue, untilRefresh), localMillis);
  }

  /** An operator's request never delays the claim of a due time. */
  private JobStep whileIdle(long idleMillis, long localMillis) {
    JobRequest requested = view.requestedRun();
    JobStep step =
        requested == null ? new JobStep.Wait(idleMillis) : view.send(requested, localMillis);
    return step instanceof JobStep.Wait wait
        ? new JobStep.Wait(Math.min(idleMillis, wait.millis()))
        : step;
  }

  /** Returns whether the record has this schedule, and omits no due time after the given time. */
  private boolean isRegistered(JobStatus.Expected expected, long afterMillis) {
    if (!expected.schedule().equals(dueTimes.schedule().description())) {
      return false;
    }
    if (dueTimes.isFixedDelay()) {
      return expected.dueMillis() != NONE;
    }
    long upcoming = dueTimes.after(afterMillis);
    return upcoming == NONE || (expected.dueMillis() != NONE && expected.dueMillis() <= upcoming);
  }

  private JobStep register(long handledMillis, long localMillis) {
    long first = dueTimes.first(scheduleTime(localMillis));
    if (pendingMillis == NONE || (first != NONE && first < pendingMillis)) {
      pendingMillis = first;
    }
    if (pendingMillis != NONE && pendingMillis <= handledMillis) {
      pendingMillis = dueTimes.after(handledMillis);
    }
    pendingMillis = startRun.earlierOf(pendingMillis, handledMillis);
    JobRequest.Registration registration =
        dueTimes.registration(job, dueTimes.isFixedDelay() ? NONE : pendingMillis);
    return view.send(new JobRequest(Action.REGISTER, NONE, 0, registration), localMillis);
  }
}
