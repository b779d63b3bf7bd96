package io.baton.agent.job;

/**
 * Thrown if a due time could be neither claimed nor reported, for example because no coordinator
 * responded or the agent is closed. The call has not run the task.
 */
public final class JobsUnavailableException extends IllegalStateException {
  /**
   * Creates the exception.
   *
   * @param name the job's name
   * @param reason a human-readable reason
   */
  public JobsUnavailableException(String name, String reason) {
    super("cannot run job " + name + ": " + reason);
  }
}
