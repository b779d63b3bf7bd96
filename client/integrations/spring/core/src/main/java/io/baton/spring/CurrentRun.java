package io.baton.spring;

import io.baton.agent.job.JobRun;
import io.baton.spring.internal.RunScope;

/**
 * Gives a {@link RunOnce} method its due time, attempt and fencing token.
 *
 * <pre>{@code
 * LocalDate day = LocalDate.ofInstant(CurrentRun.get().dueTime(), ZoneOffset.UTC);
 * }</pre>
 */
public final class CurrentRun {
  private CurrentRun() {}

  /**
   * Returns the run on this thread, even if it has lost its lock.
   *
   * @throws IllegalStateException if the thread is not in a scheduled run of a {@link RunOnce}
   *     method
   */
  public static JobRun get() {
    return RunScope.current()
        .map(RunScope::run)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "no run: this thread is not in a scheduled run of a @RunOnce method. A direct"
                        + " call is not a run. To run without coordinators, set baton.local=true"
                        + " instead of baton.enabled=false"));
  }
}
