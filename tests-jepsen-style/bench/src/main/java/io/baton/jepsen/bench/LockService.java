package io.baton.jepsen.bench;

/**
 * The named locks of one of the benchmarked systems. Each client must be used by one thread only.
 */
public interface LockService extends AutoCloseable {
  /** Acquires the lock, and waits for it if necessary. Closing the result releases the lock. */
  AutoCloseable lock(int client, String name) throws Exception;

  @Override
  void close();
}
