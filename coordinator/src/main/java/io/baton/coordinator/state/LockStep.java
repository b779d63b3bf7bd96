package io.baton.coordinator.state;

/**
 * One change of a lock: what an {@link Event} is to the rest, but without a revision or history.
 */
sealed interface LockStep {
  /** Leads it to its change. */
  void change(LockChanges changes);

  /** A new claim, which gets the next epoch. */
  record Claimed(LockCommand.Acquire asked, Claim.Phase phase) implements LockStep {
    @Override
    public void change(LockChanges changes) {
      changes.claimed(this);
    }
  }

  /** One that waited has the lock. */
  record Granted(Claim claim) implements LockStep {
    @Override
    public void change(LockChanges changes) {
      changes.granted(this);
    }
  }

  /**
   * It is its session's no more.
   *
   * @param restMillis 0: it is gone at once
   * @param asked its agent has said so itself
   */
  record Ended(Claim claim, long restMillis, boolean asked) implements LockStep {
    @Override
    public void change(LockChanges changes) {
      changes.ended(this);
    }
  }
}
