package io.baton.agent;

import java.time.Duration;

/**
 * One grant of the right to be active for a slot. A lease that has ended never becomes valid again.
 *
 * <p>All methods are thread-safe and non-blocking.
 *
 * <p>A lease becomes invalid a grace period before the agent interrupts a {@code runIfActive} task:
 *
 * <ul>
 *   <li>In a forced handover, it becomes invalid at once. The interrupt follows 1 s later, or after
 *       half of the lease's remaining time if that is sooner. In a move that no operator has asked
 *       for, such as a failback, it stays valid, because that move may still be given up.
 *   <li>After {@code resign}, {@code close} or {@code closeAsync}, the interrupt comes at that
 *       call's time limit. The lease becomes invalid 1 s earlier, or halfway to the limit if that
 *       is later.
 *   <li>If the lease expires or is lost, it becomes invalid at once. The interrupt follows after
 *       two fifths of the margin, which is 200 ms at a TTL of 5 s.
 * </ul>
 */
public interface Lease extends Grant {
  /** Returns the name of the lease's group. */
  String group();

  /** Returns the slot within the group, which is 0 in an active-passive group. */
  int slot();

  @Override
  default String resource() {
    return slot() == 0 ? group() : group() + "/" + slot();
  }

  /**
   * Returns the fencing token. Epochs are unique and increasing across the whole cluster. With
   * {@code hold-if-peers-agree}, a member that has stopped during an outage can get its epoch
   * again, as a new lease, if no other member has worked in between.
   */
  @Override
  long epoch();

  /**
   * Returns whether the lease is currently valid. It stays valid while a release waits for the
   * tasks of {@code runIfActive}. It becomes invalid a grace period before such a task is
   * interrupted: up to 1 s if a stop is forced, and two fifths of the margin if the lease expires
   * or is lost.
   */
  @Override
  boolean isValid();

  /**
   * Verifies that the lease is currently valid. A call does not contact the coordinators.
   *
   * @throws NotActiveException if the lease is not valid. The exception is {@linkplain
   *     NotActiveException#isUnconfirmed unconfirmed} if {@link #isHeld} is still true
   */
  @Override
  void assertValid();

  /**
   * Verifies that the service may continue to work under this lease.
   *
   * @throws NotActiveException if {@link #isHeld} is false
   */
  void assertHeld();

  /**
   * Returns whether the service may continue to work under this lease. This is true while the lease
   * is valid.
   *
   * <p>If the group's spec has {@code on-coordinator-loss: hold-if-fenced}, it also stays true
   * after no coordinator has confirmed the lease in time, until a coordinator revokes the lease.
   * Another member may already be active by then. Rely on this method only for work on a resource
   * that rejects an outdated {@link #epoch}.
   */
  boolean isHeld();

  /** Returns how long the lease stays valid without another renewal, or zero if it is not valid. */
  @Override
  Duration remaining();

  /**
   * Returns whether the holder should finish its work under this lease, because a planned handover
   * is waiting for it, the service has resigned, or the agent is closing. Long tasks can poll this
   * to finish early.
   *
   * <p>The result becomes false again if the handover is aborted before {@code onPassive} has
   * begun. It is also true once the lease has ended, for whatever reason.
   */
  @Override
  default boolean isReleaseRequested() {
    return false;
  }

  /**
   * Returns how long work under this lease may still run if the agent receives nothing more from
   * the coordinators. Use it to arm a timer that stops the work by force.
   *
   * <ul>
   *   <li>While the lease is active, this equals {@link #remaining}.
   *   <li>While the lease is released gracefully, each renewal extends it, also during {@code
   *       onPassive}.
   *   <li>After a revocation it counts down, and nothing extends it.
   *   <li>It is zero once the lease has expired or is lost, and once {@code onPassive} has
   *       returned.
   *   <li>Under {@code hold-if-fenced} it is at least one TTL for as long as the lease is held and
   *       not revoked. Under {@code hold-if-peers-agree} it follows the peers' promises.
   * </ul>
   */
  default Duration remainingToStop() {
    return remaining();
  }

  /**
   * Returns the group's current {@code demote-deadline}, which is how long a graceful stop may
   * take.
   */
  default Duration demoteDeadline() {
    return Duration.ofSeconds(10);
  }
}
