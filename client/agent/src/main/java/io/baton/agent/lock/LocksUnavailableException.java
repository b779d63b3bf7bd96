package io.baton.agent.lock;

import io.baton.agent.ProblemCode;

/**
 * Thrown if it cannot be determined whether a lock is free, for example because no coordinator
 * responds. The caller does not hold the lock.
 */
public final class LocksUnavailableException extends IllegalStateException {
  private final ProblemCode code;

  /**
   * Creates an exception with the code {@link ProblemCode#UNKNOWN}.
   *
   * @param name the lock's name
   * @param reason a human-readable reason
   */
  public LocksUnavailableException(String name, String reason) {
    this(name, ProblemCode.UNKNOWN, reason);
  }

  /**
   * Creates the exception.
   *
   * @param name the lock's name
   * @param code the kind of failure
   * @param reason a human-readable reason
   */
  public LocksUnavailableException(String name, ProblemCode code, String reason) {
    super("cannot acquire lock " + name + ": " + reason);
    this.code = code;
  }

  /** Returns the kind of failure, which tells an outage from a rejection. */
  public ProblemCode code() {
    return code;
  }
}
