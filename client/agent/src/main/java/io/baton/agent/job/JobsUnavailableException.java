package io.baton.agent.job;

import io.baton.agent.ProblemCode;

/**
 * Thrown if a due time could be neither claimed nor reported, for example because no coordinator
 * responded or the agent is closed. The call has not run the task.
 */
public final class JobsUnavailableException extends IllegalStateException {
  private final ProblemCode code;

  /**
   * Creates an exception with the code {@link ProblemCode#UNKNOWN}.
   *
   * @param name the job's name
   * @param reason a human-readable reason
   */
  public JobsUnavailableException(String name, String reason) {
    this(name, ProblemCode.UNKNOWN, reason);
  }

  /**
   * Creates the exception.
   *
   * @param name the job's name
   * @param code the kind of failure
   * @param reason a human-readable reason
   */
  public JobsUnavailableException(String name, ProblemCode code, String reason) {
    super("cannot run job " + name + ": " + reason);
    this.code = code;
  }

  /** Returns the kind of failure, which tells an outage from a rejection. */
  public ProblemCode code() {
    return code;
  }
}
