package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What one member knows about a job: the record and the leader's clock from the latest response.
 * The view may be stale. That is safe, because the coordinators decide every claim.
 *
 * <p>Arguments named {@code localMillis} are readings of the member's wall clock. Not thread-safe.
 */
public final class JobView {
  private static final long MIN_BACKOFF_MILLIS = 100;
  private static final long MAX_BACKOFF_MILLIS = 2_000;

  private @Nullable JobStatus status;
  private long statusAtMillis;
  private long clockAheadMillis;
  private @Nullable JobRequest lastRequest;
  private long lastRequestEndMillis;
  private boolean lastRequestFailed;
  private long backoffMillis;
  private boolean outdated;

  /** Records a response, with the local times at which the request was sent and answered. */
  public void onResponse(
      JobRequest request, JobStatus response, long sentMillis, long receivedMillis) {
    onRequestEnded(request, receivedMillis, false);
    status = response;
    outdated = false;
    statusAtMillis = receivedMillis;
    // The leader read its clock at some time during the request. A slow response is not mistaken
    // for clock skew, but a clock that is certainly ahead is assumed to be as far ahead as it can
    // be.
    long leaderMillis = response.leaderMillis();
    clockAheadMillis =
        (sentMillis > leaderMillis ? receivedMillis : Math.min(receivedMillis, leaderMillis))
            - leaderMillis;
  }

  /** Records a request that timed out, or was rejected without the job's record. */
  public void onFailure(JobRequest request, long localMillis) {
    onRequestEnded(request, localMillis, true);
  }

  private void onRequestEnded(JobRequest request, long localMillis, boolean failed) {
    backoffMillis =
        request.equals(lastRequest)
            ? Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS)
            : MIN_BACKOFF_MILLIS;
    lastRequest = request;
    lastRequestEndMillis = localMillis;
    lastRequestFailed = failed;
  }

  /** Records the end of this member's own run, which saves reading the record again. */
  public void onRunEnded(JobRequest claim, JobResult result, long localMillis) {
    JobStatus before = status;
    if (claim.requested()) {
      outdated = true;
    } else if (before != null) {
      long now = leaderMillis(localMillis);
      status =
          new JobStatus(
              before.lastRun().ended(result, now),
              before.expected(),
              before.missedDueMillis(),
              before.orders(),
              now);
    }
    if (result.started()) {
      lastRequest = null;
    }
  }

  /** Records that the coordinators have a run that waits to be claimed. */
  public void markOutdated() {
    outdated = true;
  }

  /** Returns whether the record is known to have changed since the latest response. */
  boolean isOutdated() {
    return outdated;
  }

  /** Returns the claim for the run that an operator has requested, or null if there is none. */
  @Nullable JobRequest requestedRun() {
    long requestedMillis = status == null ? 0 : status.orders().requestedMillis();
    return requestedMillis == 0 ? null : JobRequest.claimRequested(requestedMillis);
  }

  /** Returns whether a request has had a response. */
  public boolean hasRecord() {
    return status != null;
  }

  /** Returns the job's record, or null before the first response. */
  @Nullable JobStatus status() {
    return status;
  }

  /** Returns the age of the record. A clock that was set back makes the record old as well. */
  long ageMillis(long localMillis) {
    return Math.abs(localMillis - statusAtMillis);
  }

  /** Returns how far the local clock is ahead of the leader's. It is negative if it is behind. */
  long clockAheadMillis() {
    return clockAheadMillis;
  }

  /** Returns an estimate of the leader's wall clock. */
  long leaderMillis(long localMillis) {
    return localMillis - clockAheadMillis;
  }

  boolean lastRequestFailed() {
    return lastRequestFailed;
  }

  boolean lastRequestWas(JobRequest.Action action) {
    return lastRequest != null && lastRequest.action() == action;
  }

  /**
   * Sends the request, or waits with backoff if it repeats the last request or follows a failure.
   */
  JobStep send(JobRequest request, long localMillis) {
    long waitMillis = backoffMillis - Math.abs(localMillis - lastRequestEndMillis);
    return waitMillis > 0 && (lastRequestFailed || request.equals(lastRequest))
        ? new JobStep.Wait(waitMillis)
        : new JobStep.Send(request);
  }

  /** Returns the time until the last run is to be retried, or empty if it is not to be retried. */
  OptionalLong millisUntilRetry(Job job, long localMillis) {
    if (status == null
        || status.orders().suspended()
        || status.orders().remediedMillis() == status.lastRun().dueMillis()
        || !status.lastRun().allowsRetry(job.maxAttempts())) {
      return OptionalLong.empty();
    }
    JobStatus.LastRun last = status.lastRun();
    long delayMillis = last.outcome() == JobOutcome.FAILED ? job.retryDelay().toMillis() : 0;
    long waitMillis = last.endedMillis() + delayMillis - leaderMillis(localMillis);
    if (-waitMillis > job.maxLateness().toMillis()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(delayMillis == 0 ? 0 : Math.max(0, waitMillis));
  }
}
