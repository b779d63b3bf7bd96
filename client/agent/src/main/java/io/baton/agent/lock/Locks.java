package io.baton.agent.lock;

import io.baton.agent.Grant;
import java.time.Duration;
import java.util.Optional;

/**
 * The distributed locks of one group, as used by one of its members. Get an instance from {@link
 * io.baton.agent.GroupHandle#locks}. Locks are granted in the order of their requests. If a holder
 * dies, its lock becomes free after the group's TTL. Thread-safe.
 *
 * <pre>{@code
 * Optional<HeldLock> lock =
 *     agent.group().locks().tryLock("TaskScheduler_dailyReport", ofMinutes(10), ofSeconds(30));
 * if (lock.isPresent()) {
 *   try (HeldLock held = lock.get()) {
 *     report(held.epoch());
 *   }
 * }
 * }</pre>
 */
public interface Locks {
  /**
   * Acquires a lock, and waits for it up to the request's {@linkplain LockRequest#waitTimeout()
   * wait timeout}. The lock is not reentrant: a second request from the same thread competes like
   * any other.
   *
   * @param request the lock's name and options
   * @return the lock, or empty if it stayed taken until the wait timeout, or if this member is
   *     drained
   * @throws LocksUnavailableException if the agent is closed, or no coordinator has responded
   *     within the wait timeout. A shorter timeout is extended to five seconds, which outlasts an
   *     election, but not past the fifth second of an outage. From then on such a call fails
   *     immediately
   * @throws InterruptedException if the thread is interrupted. The caller does not hold the lock
   */
  Optional<HeldLock> acquire(LockRequest request) throws InterruptedException;

  /**
   * Acquires a lock if it is free. Waits for the cluster's response, even if the thread is
   * interrupted.
   *
   * @param name the lock's name
   * @param atMost the {@linkplain LockRequest#atMost() maximum hold time}
   * @param atLeast the {@linkplain LockRequest#atLeast() minimum hold time}
   * @return the lock, or empty if it is taken or this member is drained
   * @throws LocksUnavailableException if the agent is closed or no coordinator responds; see {@link
   *     #acquire}
   * @throws IllegalArgumentException if the arguments are not valid for a {@link LockRequest}
   */
  Optional<HeldLock> tryLock(String name, Duration atMost, Duration atLeast);

  /**
   * Calls {@link #tryLock(String, Duration, Duration)} without a maximum or minimum hold time, so
   * that the lock is held until it is released.
   */
  default Optional<HeldLock> tryLock(String name) {
    return tryLock(name, LockRequest.FOREVER, Duration.ZERO);
  }

  /**
   * Acquires a lock that outlives the agent's session, if it is free. Use it for work that neither
   * checks the lock nor is fenced by it. Otherwise this method is like {@link #tryLock(String,
   * Duration, Duration)}.
   *
   * <p>If the holder is paused or cut off for longer than the group's TTL, the lock becomes
   * invalid, but no other caller gets it. It stays taken until the holder releases it, {@code
   * atMost} has passed, an operator releases it, or the holder's death is proved by a crash witness
   * or by a restart with the same state directory.
   *
   * @param name the lock's name
   * @param atMost the {@linkplain LockRequest#atMost() maximum hold time}, which is also how long a
   *     lost machine blocks the lock, up to a year
   * @param atLeast the {@linkplain LockRequest#atLeast() minimum hold time}
   * @return the lock, or empty if it is taken or this member is drained
   * @throws LocksUnavailableException if the agent is closed or no coordinator responds
   * @throws IllegalArgumentException if the arguments are not valid for a {@link LockRequest}
   */
  Optional<HeldLock> tryPersistentLock(String name, Duration atMost, Duration atLeast);

  /**
   * Returns a reentrant lock that one thread across all members can hold at a time. It is the write
   * lock for the {@link #readLock} of the same name. This method does not acquire the lock.
   *
   * @param name the lock's name
   */
  NamedLock lock(String name);

  /**
   * Returns a reentrant read lock. Any number of threads can hold it, as long as no thread holds
   * the {@linkplain #lock write lock} of the same name or has requested it before them. This method
   * does not acquire the lock.
   *
   * <p>A thread that holds the write lock may also acquire the read lock, and stays the exclusive
   * holder until it has released both. A read lock cannot be upgraded: an attempt throws {@link
   * IllegalMonitorStateException}.
   *
   * @param name the lock's name
   */
  NamedLock readLock(String name);

  /**
   * Returns the valid grant of a lock that the calling thread has acquired in any way, also as the
   * run of a job. Code that may be called with or without the lock can use it to avoid waiting for
   * itself. This method does not block.
   *
   * @param name the lock's name
   */
  default Optional<Grant> heldByCurrentThread(String name) {
    return Optional.empty();
  }
}
