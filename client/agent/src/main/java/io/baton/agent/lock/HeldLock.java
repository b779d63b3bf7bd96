package io.baton.agent.lock;

import java.time.Duration;

/**
 * A lock, from one grant on. Any thread may use it, and release it.
 *
 * <p>It is valid for as long as its agent's membership is confirmed, as a {@link
 * io.baton.agent.Lease} is: each look compares the clock. What no look can see is time that passes
 * between the look and the act; a resource that must be safe against that too compares {@link
 * #epoch}.
 */
public interface HeldLock extends AutoCloseable {
  /** The name that it was asked for by. */
  String name();

  /**
   * The fencing token: greater than that of everybody who got this lock before. It can't be
   * compared with the epoch of a lease.
   */
  long epoch();

  /** Whether it is valid now. */
  boolean isHeld();

  /**
   * Returns if it is valid now.
   *
   * @throws LockLostException it is not
   */
  default void assertHeld() {
    if (!isHeld()) {
      throw new LockLostException(name(), epoch());
    }
  }

  /**
   * Counts its longest and its shortest time anew, from now. Does not block: the cluster hears of
   * the shortest with the release, and keeps to the first where the holder dies.
   *
   * @return false: it is not valid any more
   * @throws IllegalArgumentException as for a {@link LockRequest}
   */
  boolean extend(Duration atMost, Duration atLeast);

  /**
   * Releases it, also where it is not valid any more: while its agent is in touch with the cluster,
   * nobody else gets it before. Waits until the cluster knows, for five seconds at most; the agent
   * goes on trying. Releasing again does nothing.
   */
  @Override
  void close();
}
