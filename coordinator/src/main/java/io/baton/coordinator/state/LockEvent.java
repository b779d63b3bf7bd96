package io.baton.coordinator.state;

import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.LockClaimState;

/**
 * One change of a lock: what an {@link Event} is to the rest, but without a revision or history.
 */
public sealed interface LockEvent {
  /** Leads it to its change. */
  void change(LockChanges changes);

  /** A new claim, which gets the next epoch. */
  record Claimed(LockCommand.Acquire asked, LockClaimState.Phase phase) implements LockEvent {
    @Override
    public void change(LockChanges changes) {
      changes.claimed(this);
    }
  }

  /** One that waited has the lock. */
  record Granted(LockClaimState claim) implements LockEvent {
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
  record Ended(LockClaimState claim, long restMillis, boolean asked) implements LockEvent {
    @Override
    public void change(LockChanges changes) {
      changes.ended(this);
    }
  }
}
