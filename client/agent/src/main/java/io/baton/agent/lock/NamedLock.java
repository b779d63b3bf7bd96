package io.baton.agent.lock;

import java.util.concurrent.locks.Lock;

/**
 * A reentrant distributed lock that is owned by a thread. It is fair, and does not support
 * conditions. Thread-safe.
 *
 * <pre>{@code
 * NamedLock lock = agent.group().locks().lock("exports");
 * lock.lock();
 * try {
 *   export(lock.heldLock().epoch());
 * } finally {
 *   lock.unlock();
 * }
 * }</pre>
 *
 * <p>Unlike an in-process lock, it can be lost while it is held. Use {@link #heldLock} to check.
 * The final {@code unlock} of a lost lock throws {@link LockLostException}. If no coordinator is
 * reachable, {@code lock} keeps waiting, and {@code tryLock} throws {@link
 * LocksUnavailableException}.
 */
public interface NamedLock extends Lock {
  /**
   * Returns the grant under which the current thread holds the lock. The grant has the lock's epoch
   * and validity.
   *
   * @throws IllegalMonitorStateException if the current thread has not acquired the lock
   */
  HeldLock heldLock();
}
