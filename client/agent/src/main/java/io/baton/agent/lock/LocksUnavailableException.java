package io.baton.agent.lock;

/** Nobody has said whether a lock is free. The caller does not hold it. */
public final class LocksUnavailableException extends IllegalStateException {
  /** Says why, for people. */
  public LocksUnavailableException(String name, String why) {
    super("lock " + name + " can't be asked for: " + why);
  }
}
