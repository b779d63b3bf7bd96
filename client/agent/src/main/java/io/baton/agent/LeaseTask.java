package io.baton.agent;

/**
 * A piece of work that only whoever is active may do.
 *
 * @param <E> what it may throw besides unchecked exceptions
 */
@FunctionalInterface
public interface LeaseTask<E extends Exception> {
  /**
   * Does the work. A planned handover waits for it and keeps the lease valid; see {@link
   * Lease#isReleaseRequested}. The thread is interrupted if that takes too long, or if the lease
   * runs out.
   */
  void run(Lease lease) throws E;
}
