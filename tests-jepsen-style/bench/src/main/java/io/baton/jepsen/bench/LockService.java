package io.baton.jepsen.bench;

import java.util.Optional;

/**
 * The named locks of one of the benchmarked systems. Each client must be used by one thread only.
 */
public interface LockService extends AutoCloseable {
  /** Acquires the lock if it is free. Closing the returned object releases the lock. */
  Optional<AutoCloseable> tryLock(int client, String name) throws Exception;

  @Override
  void close();
}
