package io.baton.jepsen.bench;

import java.util.Optional;

/** Locks by name, of one of the systems that are compared. Each client is used by one thread. */
public interface LockService extends AutoCloseable {
  /** Takes it if it is free; what is returned releases it. */
  Optional<AutoCloseable> tryLock(int client, String name) throws Exception;

  @Override
  void close();
}
