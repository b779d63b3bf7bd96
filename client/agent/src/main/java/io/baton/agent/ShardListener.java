package io.baton.agent;

import java.util.List;

/**
 * Starts and stops a service's work when slots of a sharded group are assigned or revoked. Register
 * a listener with {@link AgentBuilder#shards(ShardListener)}. If each slot has its own work, {@link
 * AgentBuilder#runPerSlot} is simpler, and a slow slot then delays no other.
 *
 * <p>Slots that change at the same time are passed in one call, and calls are made one at a time.
 * Each assigned slot is revoked exactly once, even if {@code onAssigned} threw. A call may block,
 * and the agent renews the leases meanwhile. The agent interrupts a call that takes longer than the
 * group allows, or that outlasts a lease.
 */
public interface ShardListener {
  /**
   * Starts serving the given slots, and returns once they are being served.
   *
   * <p>Each slot has the group's {@code promote-deadline}, counted from when the call reads its
   * lease from the list, so start the slots as you iterate. A slot that is revoked meanwhile cannot
   * be stopped until this call has returned, so the agent interrupts the call when that slot's
   * lease expires. If the call then throws, the agent releases the given slots, and the member is
   * not a candidate for 1 s.
   *
   * @param leases one lease per slot, already valid. Use its epoch to fence every write
   * @throws Exception if the slots cannot be served. The agent then releases all of them, and the
   *     member is not a candidate for 1 s to 4 s unless it has other slots. They are retried apart
   *     from other slots. If that fails too, each is retried in a call of its own, whose failure
   *     affects only that slot. The retry of a single slot is interrupted if it keeps other slots
   *     waiting for 3 s
   */
  void onAssigned(List<Lease> leases) throws Exception;

  /**
   * Stops serving the given slots. No work for them may still be running when this method returns.
   *
   * <p>The leases are already invalid, but no other member gets a slot until this method returns or
   * the slot's lease has expired. In a planned handover the agent renews the leases meanwhile, and
   * interrupts the call at the group's {@code demote-deadline}.
   *
   * <p>Other calls wait for this one. A slot that is granted meanwhile starts afterwards, or is
   * released after {@code promote-deadline}. If another slot is revoked meanwhile, the agent
   * interrupts this call when half of that slot's remaining time has passed.
   *
   * @param leases the leases that have ended
   * @param cause why the leases have ended
   * @throws ForcedStopException to report that the slots have stopped, but by force
   * @throws Exception if the work may still be running. In a planned handover the agent then calls
   *     this method again for these slots; see {@link RoleListener#onPassive(Cause)}
   */
  void onRevoked(List<Lease> leases, Cause cause) throws Exception;
}
