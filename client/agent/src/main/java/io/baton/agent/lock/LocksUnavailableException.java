package io.baton.agent.lock;

/**
 * Thrown if it cannot be determined whether a lock is free, for example because no coordinator
 * responds. The caller does not hold the lock.
 */
public final class LocksUnavailableException extends IllegalStateException {
  /**
   * Creates the exception.
   *
   * @param name the lock's name
   * @param reason a human-readable reason
   */
  public LocksUnavailableException(String name, String reason) {
    super("cannot acquire lock " + name + ": " + reason);
  }
}
