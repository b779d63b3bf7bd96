package io.baton.agent.lock;

/**
 * Thrown if it cannot be determined whether a lock is free, for example because no coordinator responds. The caller does not hold the lock.
 */
public final class LocksUnavailableException extends IllegalStateException {
  /**
   * Creates the exception.
   * @param name the lock's name
   * @param why a human-readable reason
   */
  public LocksUnavailableException(String name, String why) {
    super("cannot acquire lock " + name + ": " + why);
  }
}
