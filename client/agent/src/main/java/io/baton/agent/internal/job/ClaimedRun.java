package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.job.JobRun;
import java.time.Duration;
import java.time.Instant;

/**
 * Implements {@link JobRun} for a granted claim.
 *
 * @param repeatedMillis the due time that a requested run repeats, or 0
 */
record ClaimedRun(
    String name, JobRequest request, long repeatedMillis, int attempt, JobStore.Claim claim)
    implements JobRun {
  @Override
  public Instant dueTime() {
    return Instant.ofEpochMilli(repeatedMillis == 0 ? request.dueMillis() : repeatedMillis);
  }

  @Override
  public boolean isRequested() {
    return request.requested();
  }

  @Override
  public boolean isScheduled() {
    return !request.requested() || repeatedMillis != 0;
  }

  @Override
  public boolean hasTimedOut() {
    return claim.hasTimedOut();
  }

  @Override
  public String resource() {
    return claim.resource();
  }

  @Override
  public boolean isReleaseRequested() {
    return claim.isReleaseRequested();
  }

  @Override
  public long epoch() {
    return claim.epoch();
  }

  @Override
  public Duration remaining() {
    return claim.remaining();
  }

  @Override
  public String toString() {
    return "job "
        + name
        + (isRequested()
            ? " (requested, due " + dueTime()
            : " (due " + dueTime() + ", attempt " + attempt)
        + ")";
  }
}
