package io.baton.agent.lock;

/** A lock does not cover this instant: somebody else may have it. */
public final class LockLostException extends IllegalStateException {
  /** Names the grant. */
  public LockLostException(String name, long epoch) {
    super("not held: lock " + name + ", epoch " + epoch);
  }
}
