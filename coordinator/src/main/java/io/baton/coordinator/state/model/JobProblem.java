package io.baton.coordinator.state.model;

/** A condition of a job that needs an operator's attention. See {@link JobState#problems}. */
public enum JobProblem {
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
