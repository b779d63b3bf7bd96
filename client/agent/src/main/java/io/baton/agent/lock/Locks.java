package io.baton.agent.lock;

import java.time.Duration;
import java.util.Optional;

/**
 * The locks of one group, as one of its members takes them. Who asks first gets a lock first. One
 * whose holder has died is free after the group's TTL. Thread-safe.
 *
 * <pre>{@code
 * Optional<HeldLock> lock = agent.locks().tryLock("TaskScheduler_dailyReport", ofMinutes(10), ofSeconds(30));
 * if (lock.isPresent()) {
 *   try (HeldLock held = lock.get()) {
 *     report(held.epoch());
 *   }
 * }
 * }</pre>
 */
public interface Locks {
  /**
   * Asks for a lock. It is not reentrant: who asks again is somebody else.
   *
   * @return empty: it was taken for all of the request's patience, or this member is drained
   * @throws LocksUnavailableException the agent is closed, or no coordinator has answered within
   *     the request's patience. A shorter patience is extended to five seconds, which outlasts an
   *     election, but not past the fifth second of an outage: from then on the call fails at once
   * @throws InterruptedException the caller does not hold it
   */
  Optional<HeldLock> acquire(LockRequest request) throws InterruptedException;

  /**
   * Takes a lock if it is free; see {@link LockRequest} for the times. Waits for the answer, and an
   * interrupt does not end that.
   *
   * @throws LocksUnavailableException as {@link #acquire} does
   */
  Optional<HeldLock> tryLock(String name, Duration atMost, Duration atLeast);

  /** The same, until it is released. */
  default Optional<HeldLock> tryLock(String name) {
    return tryLock(name, LockRequest.FOR_EVER, Duration.ZERO);
  }

  /** For one thread of all members at a time; the write lock to {@link #readLock}. */
  NamedLock lock(String name);

  /**
   * For any number of readers, while nobody holds {@link #lock} or has asked for it before them. A
   * thread that writes may read, and shares nothing until it has left both; one that only reads
   * can't begin to write, and is told so by an {@link IllegalMonitorStateException}.
   */
  NamedLock readLock(String name);
}
