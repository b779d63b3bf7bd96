package io.baton.spring;

import io.baton.agent.LeaseTask;

/**
 * Runs the work of a request under the lease of one slot in a sharded group. A handover of that
 * slot waits for the work, its transactions are fenced, and {@link CurrentGrant} returns the lease.
 * Inject this bean. It is thread-safe.
 *
 * <pre>{@code
 * if (!slots.runIfOwned("orders", customer, lease -> orders.add(customer, item))) {
 *   redirectTo(agent.group("orders").ownerOf(customer));
 * }
 * }</pre>
 */
public interface OwnedSlots {
  /**
   * Runs the task on the calling thread if this instance owns the slot.
   *
   * @param <E> the checked exception that the task may throw
   * @param group {@code baton.group}, or a group under {@code baton.groups}
   * @param slot the slot, counted from 0
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it
   */
  <E extends Exception> boolean runIfOwned(String group, int slot, LeaseTask<E> task) throws E;

  /**
   * Runs the task as {@link #runIfOwned(String, int, LeaseTask)} does, for the {@linkplain
   * io.baton.agent.GroupHandle#ownerOf slot of a key}.
   */
  <E extends Exception> boolean runIfOwned(String group, String key, LeaseTask<E> task) throws E;
}
