package io.baton.agent.job;

/** The work of a job. */
@FunctionalInterface
public interface JobTask {
  /**
   * Does the work for one due time. The run has succeeded if this method returns.
   *
   * @param run the due time and the fencing token
   * @throws Exception to record the run as failed. An {@link InterruptedException} or a {@link
   *     io.baton.agent.lock.LockLostException} records it as interrupted
   */
  void run(JobRun run) throws Exception;
}
