package io.baton.agent;

import io.baton.agent.lock.LockLostException;
import java.time.Duration;

/**
 * The exclusive right to do some work: a {@link Lease}, a {@link io.baton.agent.lock.HeldLock} or a
 * {@link io.baton.agent.job.JobRun}. Its methods mean the same for all three, so one piece of code
 * can work under any of them. They are thread-safe, and do not block.
 *
 * <pre>{@code
 * void sendAll(Grant grant) {
 *   while (!grant.isReleaseRequested() && outbox.hasNext()) {
 *     grant.assertValid();
 *     send(outbox.next(), grant.epoch());
 *   }
 * }
 * }</pre>
 *
 * <p>Every check compares the grant's deadline with a clock that keeps counting while the machine
 * is suspended. No check can account for time that passes between the check and the action, as in a
 * long GC pause. To be safe against that too, the resource has to compare the {@link #epoch}, which
 * {@code GrantFence} does for a database.
 *
 * <p>Leases and locks throw different exceptions, because a common new one would pass by the
 * handlers of existing programs.
 */
public interface Grant {
  /**
   * Returns the name of what is granted, under which a fence stores its epochs: {@code GROUP} for
   * the lease of slot 0, {@code GROUP/SLOT} for that of another slot, and {@code GROUP/locks/NAME}
   * for a lock or a job.
   */
  String resource();

  /**
   * Returns the fencing token, which is greater than that of every earlier grant of the same {@link
   * #resource}.
   */
  long epoch();

  /** Returns whether the grant is valid right now, so that no successor can have begun. */
  default boolean isValid() {
    return !remaining().isZero();
  }

  /**
   * Verifies that the grant {@linkplain #isValid is valid}. Let the exception end the work: the
   * agent does not count it as a failure of the task.
   *
   * @throws NotActiveException if this is a lease that is not valid
   * @throws LockLostException if this is a lock or run that is not valid
   */
  default void assertValid() {
    if (!isValid()) {
      throw new LockLostException(resource(), epoch());
    }
  }

  /** Returns how long the grant stays valid without another renewal, or zero if it is not valid. */
  Duration remaining();

  /**
   * Returns whether the work should finish, because the grant has ended, or because a shutdown of
   * the agent or a handover is waiting for it. Long work can poll this to stop at a convenient
   * point, while the grant is still valid.
   */
  default boolean isReleaseRequested() {
    return !isValid();
  }
}
