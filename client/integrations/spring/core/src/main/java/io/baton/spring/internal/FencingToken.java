package io.baton.spring.internal;

import io.baton.agent.Lease;
import io.baton.agent.lock.HeldLock;

/**
 * An epoch, and the row of the fence table that it is compared with.
 *
 * @param group the group of the lease or lock
 * @param resource the row's key. It is stored in users' databases, so its format must not change
 */
public record FencingToken(String group, String resource, long epoch) {
  /** The token of a lease. The resource is {@code GROUP}, or {@code GROUP/SLOT} above slot 0. */
  public static FencingToken of(Lease lease) {
    String resource = lease.slot() == 0 ? lease.group() : lease.group() + "/" + lease.slot();
    return new FencingToken(lease.group(), resource, lease.epoch());
  }

  /** The token of a lock. The resource is {@code GROUP/locks/NAME}. */
  public static FencingToken of(String group, HeldLock lock) {
    return new FencingToken(group, group + "/locks/" + lock.name(), lock.epoch());
  }
}
