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

  /**
   * Checks that this member can do the work, before it claims a run. The default does nothing.
   *
   * @throws Exception if it cannot, for example because its database is unreachable. The member
   *     then claims the run only if no other member has done so within a few seconds
   */
  default void checkFitness() throws Exception {}

  /**
   * Prepares a claimed run without doing any of its work, for example by claiming a fence. It is
   * called before {@link #run}, on the same thread. The default does nothing.
   *
   * @throws Exception to hand the run to another member without using an attempt. If no other
   *     member claims it, this member tries once more, and a second failure counts
   */
  default void prepare(JobRun run) throws Exception {}
}
