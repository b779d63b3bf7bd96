package io.baton.spring;

import io.baton.agent.job.JobRun;

/**
 * Gives a {@link RunOnce} method its due time, attempt and fencing token.
 *
 * @deprecated use {@link CurrentGrant#run}
 */
@Deprecated(since = "0.4.0")
public final class CurrentRun {
  private CurrentRun() {}

  /** Same as {@link CurrentGrant#run}. */
  public static JobRun get() {
    return CurrentGrant.run();
  }
}
