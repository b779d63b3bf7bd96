package io.baton.agent.lock;

import io.baton.agent.Grant;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * One grant of a distributed lock. Close it to release the lock. It is thread-safe, and any thread
 * may release it.
 *
 * <p>Like a {@link io.baton.agent.Lease}, the lock is valid for as long as the coordinators confirm
 * its agent's membership, and every check compares the deadline with the clock. No check can
 * account for time that passes between the check and the action, as in a long GC pause. A resource
 * that must be safe against that too has to compare the {@link #epoch}.
 */
public interface HeldLock extends Grant, AutoCloseable {
  /** Returns the lock's name. */
  String name();

  /**
   * Returns the fencing token, which is greater than that of every earlier grant of this lock. It
   * is not comparable with the epoch of a lease.
   */
  @Override
  long epoch();

  /**
   * Returns how long the lock stays valid without another renewal, or zero if it is not valid. No
   * other caller gets the lock within that time, even if an operator releases it meanwhile. Use it
   * to arm a timer that stops the work by force.
   */
  @Override
  Duration remaining();

  /**
   * Verifies that the lock is currently valid.
   *
   * @throws LockLostException if the lock is not valid
   */
  @Override
  default void assertValid() {
    if (!isValid()) {
      throw new LockLostException(name(), epoch());
    }
  }

  /**
   * Runs work on the calling thread, and interrupts it if the lock is lost. The lock first becomes
   * invalid, so that work that checks it can end by itself. That interrupt is cleared before this
   * method returns. The lock is not released.
   *
   * @return the result of the work
   * @throws LockLostException if the lock is not valid when the work is to begin, or if the work
   *     was interrupted because of the loss, and then returned or threw an {@link
   *     InterruptedException}
   * @throws Exception what the work throws
   */
  <T> T supervise(Callable<T> work) throws Exception;

  /**
   * Restarts the lock's maximum and minimum hold times, counted from now.
   *
   * <p>This method does not block. The cluster receives the new minimum only with the release, so
   * the original minimum applies if the holder dies.
   *
   * <p>A {@linkplain Locks#tryPersistentLock persistent lock} is different: the method waits up to
   * five seconds for the cluster, and also extends a lock that is invalid but still taken.
   *
   * @param atMost the time from now after which the lock expires
   * @param atLeast the time from now during which no other caller gets the lock, even if it is
   *     released
   * @return true if the lock was extended, or false if it is lost
   * @throws LocksUnavailableException if no coordinator confirms the extension of a persistent lock
   *     in time. It may still take effect
   * @throws IllegalArgumentException if the times are not valid for a {@link LockRequest}
   */
  boolean extend(Duration atMost, Duration atLeast);

  /**
   * Releases the lock. Call this even if the lock is no longer valid: while the agent is connected
   * to the cluster, no other caller gets the lock until it is released or reaches its maximum hold
   * time.
   *
   * <p>This method does not wait for the cluster. The agent delivers the release before its own
   * later requests, and before it closes. Another agent may find the lock taken for a moment
   * longer. The release of a {@linkplain Locks#tryPersistentLock persistent lock} is awaited for up
   * to five seconds. Closing again has no effect.
   */
  @Override
  void close();
}
