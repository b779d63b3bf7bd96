package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.FeatureLevel;

/** What is asked of locks. None of it makes an event or a revision. */
public sealed interface LockCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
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
   * A member asks for a lock of its group. Asking again under the same number changes nothing.
   *
   * @param waits whether it joins the queue of a lock that is taken; otherwise it is refused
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
   * The agent does nothing under that claim any more, nor ever will.
   *
   * @param restMillis for so long nobody gets its place, if it was held
   */
  record Release(long session, String group, long number, long restMillis) implements LockCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.release(this);
    }
  }

  /** The leader finds that a claim has rested for long enough. */
  record Rested(long epoch) implements LockCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.rested(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R acquire(Acquire command);

    R release(Release command);

    R rested(Rested command);
  }
}
