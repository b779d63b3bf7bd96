package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.FeatureLevel;

/** A command that changes a lock. Lock commands create no history events and no revisions. */
public sealed interface LockCommand extends Command {
  /** Calls the method of {@code handler} for this command. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.locks());
  }

  @Override
  default int neededLevel() {
    return FeatureLevel.SECOND;
  }

  /**
   * Requests a lock of the member's group. Repeating the request with the same claim number has no
   * effect.
   *
   * @param waits whether to join the queue if the lock is held; if false, the request is rejected
   *     instead
   */
  record Acquire(
      long session,
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long restMillis,
      boolean waits)
      implements LockCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.acquire(this);
    }
  }

  /**
   * Releases a claim. The agent has permanently stopped all work under it.
   *
   * @param restMillis the remaining minimum hold time, during which a claim that was held keeps its
   *     place in the queue
   */
  record Release(long session, String group, long number, long restMillis) implements LockCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.release(this);
    }
  }

  /** Reports that the minimum hold time of a claim has elapsed. Proposed by the leader. */
  record Rested(long epoch) implements LockCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.minHoldElapsed(this);
    }
  }

  /** A visitor with one method per command, so that the compiler reports an unhandled command. */
  interface Handler<R> {
    R acquire(Acquire command);

    R release(Release command);

    R minHoldElapsed(Rested command);
  }
}
