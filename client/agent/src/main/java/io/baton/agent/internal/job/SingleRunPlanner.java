package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobRequest.Action;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import io.baton.agent.job.RunResult.Status;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.TimeZoneMismatchException;
import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides one member's next step for a single due time that the caller has computed.
 *
 * <p>A member that may have to retry polls the record. A place in the lock's queue would be granted
 * without checking the due time, the attempts and the retry delay.
 */
public final class SingleRunPlanner {
  private final Job job;
  private final @Nullable JobZone zone;
  private final JobView view;
  private final long dueMillis;
  private @Nullable DueTimes dueTimes;
  private long startByMillis;

  /** Whether the due time has been claimed or skipped, which lets a suspended job pass it. */
  private boolean claimed;

  public SingleRunPlanner(Job job, @Nullable Schedule schedule, Instant dueTime, JobView view) {
    if (dueTime.isBefore(Instant.ofEpochMilli(1)) || !dueTime.isBefore(DueTimes.END)) {
      throw new IllegalArgumentException(
          "dueTime: must be after the Unix epoch and before the year 10000, but is " + dueTime);
    }
    this.job = job;
    this.dueTimes = schedule == null ? null : new DueTimes(schedule);
    this.zone = schedule == null ? null : JobZone.ofSingleRun(schedule);
    this.view = view;
    this.dueMillis = dueTime.toEpochMilli();
    if (dueTimes != null && dueTimes.isFixedDelay()) {
      throw new IllegalArgumentException("runOnce does not support a fixed delay; use schedule");
    }
    this.startByMillis = startByMillis();
  }

  private long startByMillis() {
    long following = dueTimes == null ? DueTimes.NONE : dueTimes.after(dueMillis);
    long limit = dueMillis + job.maxLateness().toMillis();
    return following == DueTimes.NONE ? limit : Math.min(limit, following);
  }

  @Nullable JobZone zone() {
    return zone;
  }

  /** The caller's zone may differ from the job's, as long as both have the due time. */
  private void followZone() {
    if (zone == null
        || dueTimes == null
        || zone.schedule().description().equals(dueTimes.schedule().description())) {
      return;
    }
    dueTimes = new DueTimes(zone.schedule());
    startByMillis = startByMillis();
    JobStatus status = view.status();
    boolean hasRun = status != null && status.lastRun().dueMillis() == dueMillis;
    if (!hasRun && dueTimes.after(dueMillis - 1) != dueMillis) {
      throw new TimeZoneMismatchException(
          job.name(), Instant.ofEpochMilli(dueMillis), zone.adopted().orElseThrow());
    }
  }

  /**
   * Returns the next step at the given reading of the member's wall clock.
   *
   * @throws TimeZoneMismatchException if the job's time zone does not have the due time
   */
  public JobStep next(long localMillis) {
    followZone();
    claimed |= view.lastRequestWas(Action.CLAIM) || view.lastRequestWas(Action.SKIP);
    JobStep step = stepForDueTime(localMillis);
    JobStatus status = view.status();
    JobRequest requested = view.requestedRun();
    if (step instanceof JobStep.Done && requested != null && mayClaimRequested()) {
      return view.send(requested, localMillis);
    }
    if (step instanceof JobStep.Done
        && status != null
        && dueTimes != null
        && !view.lastRequestWas(Action.REGISTER)
        && !status.expected().schedule().equals(dueTimes.schedule().description())) {
      // A rejected claim registers nothing, so the old schedule's next run would count as missed.
      long nextMillis = dueTimes.after(Math.max(dueMillis, status.handledMillis()));
      return new JobStep.Send(
          new JobRequest(
              Action.REGISTER, DueTimes.NONE, 0, dueTimes.registration(job, nextMillis)));
    }
    return step;
  }

  /** The call neither waits for another member's run, nor for the end of an outage. */
  private boolean mayClaimRequested() {
    JobStatus status = view.status();
    return status != null
        && status.lastRun().outcome() != JobOutcome.RUNNING
        && !view.lastRequestFailed();
  }

  private JobStep stepForDueTime(long localMillis) {
    JobStatus status = view.status();
    if (status != null && status.lastRun().dueMillis() > dueMillis) {
      return new JobStep.Done(Status.SUPERSEDED);
    }
    if (status != null && status.lastRun().dueMillis() == dueMillis) {
      return afterClaim(status.lastRun(), localMillis);
    }
    if (status != null && status.orders().suspended() && claimed) {
      return new JobStep.Done(Status.SUSPENDED);
    }
    if (localMillis < dueMillis) {
      return new JobStep.Wait(dueMillis - localMillis);
    }
    if (localMillis > startByMillis && view.lastRequestFailed()) {
      return new JobStep.GiveUp();
    }
    if (status == null && job.maxAttempts() > 1) {
      // A claim without knowledge of the record could retry a failed run before its retry delay.
      return view.send(JobRequest.READ, localMillis);
    }
    // Reaching the following due time only ends the waiting. The first claim is still made.
    boolean firstClaimInTime =
        !view.lastRequestWas(Action.CLAIM)
            && !view.lastRequestWas(Action.SKIP)
            && localMillis - dueMillis <= job.maxLateness().toMillis();
    if (localMillis <= startByMillis || firstClaimInTime) {
      return view.send(request(Action.CLAIM), localMillis);
    }
    if (status == null || !view.lastRequestWas(Action.SKIP)) {
      return new JobStep.Send(request(Action.SKIP));
    }
    return status.missedDueMillis() >= dueMillis
        ? new JobStep.Done(Status.MISSED)
        : new JobStep.GiveUp();
  }

  /** Decides the step for a due time that some member has claimed. */
  private JobStep afterClaim(JobStatus.LastRun last, long localMillis) {
    if (last.outcome() == JobOutcome.RUNNING && last.attempts() < job.maxAttempts()) {
      return view.lastRequestFailed() && view.ageMillis(localMillis) > job.maxLateness().toMillis()
          ? new JobStep.GiveUp()
          : view.send(JobRequest.READ, localMillis);
    }
    OptionalLong untilRetry = view.millisUntilRetry(job, localMillis);
    if (untilRetry.isEmpty()) {
      return new JobStep.Done(last.attempts() == 0 ? Status.MISSED : Status.ALREADY_RUN);
    }
    return untilRetry.getAsLong() > 0
        ? new JobStep.Wait(untilRetry.getAsLong())
        : view.send(request(Action.CLAIM), localMillis);
  }

  private JobRequest request(Action action) {
    return dueTimes == null
        ? new JobRequest(action, dueMillis, job.maxAttempts(), null)
        : dueTimes.request(action, job, dueMillis);
  }
}
