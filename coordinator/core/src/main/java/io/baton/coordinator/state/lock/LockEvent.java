package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.job.JobState;

/**
 * A single change to a lock. It is the counterpart of {@code Event} for locks, but has no revision
 * and does not appear in the history.
 */
public sealed interface LockEvent {
  /** Creates a claim, which gets the next lock epoch. */
  record Claimed(LockCommand.Acquire command, LockClaimState.Phase phase) implements LockEvent {}

  /** Grants the lock to a waiting claim. */
  record Granted(LockClaimState claim) implements LockEvent {}

  /**
   * Detaches a claim from its session.
   *
   * @param minHoldMillis the remaining minimum hold time, or 0 to remove the claim immediately
   * @param releasedByAgent whether the agent released the claim itself
   */
  record Ended(LockClaimState claim, long minHoldMillis, boolean releasedByAgent)
      implements LockEvent {}

  /** Detaches a persistent claim from its expired session. The lock stays taken. */
  record Orphaned(LockClaimState claim) implements LockEvent {}

  /** Restarts the times of a persistent claim. */
  record Extended(LockClaimState claim, LockCommand.ExtendLock command) implements LockEvent {}

  /** Stores the run record that belongs to a job's lock. */
  record JobStored(JobState job) implements LockEvent {}
}
