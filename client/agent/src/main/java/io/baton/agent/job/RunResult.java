package io.baton.agent.job;

import java.util.Optional;

/**
 * The result of {@link Jobs#runOnce}.
 *
 * @param status what happened to the due time
 * @param runner the member that claimed the job's latest run, or an empty string if none has
 * @param failure what the task threw, if the status is {@code FAILED}
 */
public record RunResult(Status status, String runner, Optional<Throwable> failure) {
  /** What happened to a due time, as seen by one caller. */
  public enum Status {
    /** This call ran the task, and the task returned. */
    SUCCEEDED,
    /**
     * This call ran the task, the task threw an exception, and no retry is known to have succeeded.
     */
    FAILED,
    /** Another call has run the due time, with any outcome, or is running its last attempt. */
    ALREADY_RUN,
    /** A later due time has been claimed, so this one can no longer start. */
    SUPERSEDED,
    /** It was too late to start the due time. The coordinators have reported it. */
    MISSED,
    /** An operator has suspended the job, so the due time has passed without a run. */
    SUSPENDED
  }
}
