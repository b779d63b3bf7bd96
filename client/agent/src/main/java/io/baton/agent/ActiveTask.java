package io.baton.agent;

/**
 * Long-running work that only the active member performs. See {@link
 * GroupHandle#runWhileActive(ActiveTask)}.
 */
@FunctionalInterface
public interface ActiveTask {
  /**
   * Runs until the work is done or the thread is interrupted. The agent interrupts the thread when
   * the lease ends or its release is requested.
   *
   * @param lease the lease that the task runs under
   * @throws Exception if the task fails. The agent then releases the lease, and the member is not a
   *     candidate for 1 s to 4 s, or for 1 s after a {@link NotActiveException}
   */
  void run(Lease lease) throws Exception;

  /** Returns the task, which gets no requests until it says that it is open. */
  static ActiveTask opening(OpeningTask task) {
    return task;
  }
}
