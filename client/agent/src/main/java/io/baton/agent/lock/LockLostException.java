package io.baton.agent.lock;

import io.baton.agent.Reportable;

/** Thrown if a lock is no longer valid. Another caller may hold it by now. */
public final class LockLostException extends IllegalStateException implements Reportable {
  /**
   * Creates the exception.
   *
   * @param name the lock's name
   * @param epoch the epoch of the grant that was lost
   */
  public LockLostException(String name, long epoch) {
    super("lock " + name + " is no longer held (epoch " + epoch + ")");
  }
}
