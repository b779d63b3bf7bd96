package io.baton.spring.internal;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.agent.job.JobRun;
import io.baton.agent.lock.HeldLock;

/**
 * A fencing token, which pairs an epoch with the row of the fence table that the epoch is compared
 * with.
 *
 * @param group the group of the lease or lock
 * @param resource the row's key. It is stored in users' databases, so its format must not change
 */
public record FencingToken(String group, String resource, long epoch) {
  private static final String LOCKS = "/locks/";

  /**
   * Returns the token of a grant. The resource of a lease is {@code GROUP} for slot 0, and {@code
   * GROUP/SLOT} for any other slot.
   */
  public static FencingToken of(Grant grant) {
    String resource = grant.resource();
    String group =
        grant instanceof Lease lease
            ? lease.group()
            : resource.substring(0, resource.indexOf(LOCKS));
    return new FencingToken(group, resource, grant.epoch());
  }

  /** Returns the token of a lock. The resource is {@code GROUP/locks/NAME}. */
  public static FencingToken of(String group, HeldLock lock) {
    return new FencingToken(group, lockResource(group, lock.name()), lock.epoch());
  }

  /** Returns the token of a run, which holds the lock of its job's name. */
  public static FencingToken of(String group, JobRun run) {
    return new FencingToken(group, lockResource(group, run.name()), run.epoch());
  }

  /** Returns the resource of a lock or job. */
  public static String lockResource(String group, String name) {
    return group + LOCKS + name;
  }

  /** Returns whether this is the token of a lock or a job. */
  public boolean isOfLock() {
    return resource.startsWith(LOCKS, group.length());
  }
}
