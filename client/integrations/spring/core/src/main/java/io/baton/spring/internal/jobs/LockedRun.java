package io.baton.spring.internal.jobs;

import io.baton.agent.Grant;
import io.baton.agent.job.JobRun;
import java.time.Duration;
import java.time.Instant;

/** The run of a direct call, which is valid as long as the call has the job's lock. */
record LockedRun(String name, Instant dueTime, Grant lock) implements JobRun {
  @Override
  public boolean isRequested() {
    return true;
  }

  @Override
  public int attempt() {
    return 1;
  }

  @Override
  public String resource() {
    return lock.resource();
  }

  @Override
  public long epoch() {
    return lock.epoch();
  }

  @Override
  public Duration remaining() {
    return lock.remaining();
  }

  @Override
  public boolean isValid() {
    return lock.isValid();
  }

  @Override
  public boolean isReleaseRequested() {
    return lock.isReleaseRequested();
  }

  @Override
  public String toString() {
    return "job " + name + " (called directly, due " + dueTime + ")";
  }
}
