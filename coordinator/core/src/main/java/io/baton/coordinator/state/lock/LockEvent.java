package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.job.JobState;

/**
 * A single change to a lock. It is the counterpart of {@code Event} for locks, but has no revision
 * and does not appear in the history.
 */
public sealed interface LockEvent {
  /** Calls the method of {@code handler} for this event. */
  void applyTo(Handler handler);

  /** Creates a claim, which gets the next lock epoch. */
  record Claimed(LockCommand.Acquire command, LockClaimState.Phase phase) implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.claimed(this);
    }
  }

  /** Grants the lock to a waiting claim. */
  record Granted(LockClaimState claim) implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.granted(this);
    }
  }

  /**
   * Detaches a claim from its session.
   *
   * @param minHoldMillis the remaining minimum hold time, or 0 to remove the claim immediately
   * @param releasedByAgent whether the agent released the claim itself
   */
  record Ended(LockClaimState claim, long minHoldMillis, boolean releasedByAgent)
      implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.ended(this);
    }
  }

  /** Detaches a persistent claim from its expired session. The lock stays taken. */
  record Orphaned(LockClaimState claim) implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.orphaned(this);
    }
  }

  /** Restarts the times of a persistent claim. */
  record Extended(LockClaimState claim, LockCommand.ExtendLock command) implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.extended(this);
    }
  }

  /** Stores the run record that belongs to a job's lock. */
  record JobStored(JobState job) implements LockEvent {
    @Override
    public void applyTo(Handler handler) {
      handler.jobStored(this);
    }
  }

  /** A visitor with one method per change, which {@code LockChanges} implements. */
  interface Handler {
    void claimed(Claimed event);

    void granted(Granted event);

    void ended(Ended event);

    void orphaned(Orphaned event);

    void extended(Extended event);

    void jobStored(JobStored event);

    void revoked(LockRevoked event);
  }
}
