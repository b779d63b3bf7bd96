package io.baton.agent;

/** Work that is done by whoever is active. */
@FunctionalInterface
public interface ActiveTask {
  /**
   * Works until there is nothing to do or the thread is interrupted, which it is when the lease
   * ends or its release is requested.
   *
   * @throws Exception the lease is given back, and the member is no candidate for 1 s to 30 s; for
   *     1 s where it is a {@link NotActiveException}
   */
  void run(Lease lease) throws Exception;
}
