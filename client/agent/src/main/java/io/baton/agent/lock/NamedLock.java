package io.baton.agent.lock;

import java.util.concurrent.locks.Lock;

/**
 * A lock of the cluster that a thread takes, again and again if it likes. It is fair, and has no
 * conditions.
 *
 * <p>Unlike a lock in one process it can be lost while it is held: {@link #held} tells, and the
 * last {@code unlock} then throws {@link LockLostException}. Without coordinators {@code lock}
 * waits on, and {@code tryLock} throws {@link LocksUnavailableException}.
 */
public interface NamedLock extends Lock {
  /**
   * The grant under which this thread holds it.
   *
   * @throws IllegalMonitorStateException it has not taken it
   */
  HeldLock held();
}
