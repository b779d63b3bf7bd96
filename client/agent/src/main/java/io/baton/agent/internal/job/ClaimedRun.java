package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.job.JobRun;
import java.time.Duration;
import java.time.Instant;

/** Implements {@link JobRun} for a granted claim. */
record ClaimedRun(String name, JobRequest request, int attempt, JobStore.Claim claim)
    implements JobRun {
  @Override
  public Instant dueTime() {
    return Instant.ofEpochMilli(request.dueMillis());
  }

  @Override
  public boolean isRequested() {
    return request.requested();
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
            ? " (requested " + dueTime()
            : " (due " + dueTime() + ", attempt " + attempt)
        + ")";
  }
}
