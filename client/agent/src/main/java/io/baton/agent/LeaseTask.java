package io.baton.agent;

/**
 * A unit of work that only the active member may perform. See {@link
 * GroupHandle#runIfActive(LeaseTask)}.
 *
 * @param <E> the checked exception that the task may throw
 */
@FunctionalInterface
public interface LeaseTask<E extends Exception> {
  /**
   * Performs the work. A planned handover waits for the task and keeps the lease valid meanwhile;
   * see {@link Lease#isReleaseRequested}. The thread is interrupted if the task delays the handover
   * for too long, or if the lease expires. {@link Lease#isValid} becomes false shortly before.
   *
   * @param lease the lease that the task runs under
   * @throws E if the task fails. The exception propagates to the caller of {@code runIfActive}
   */
  void run(Lease lease) throws E;
}
