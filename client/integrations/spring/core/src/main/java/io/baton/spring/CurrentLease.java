package io.baton.spring;

import io.baton.agent.Lease;

/**
 * Gives a guarded method the lease that it runs under.
 *
 * @deprecated use {@link CurrentGrant#lease}
 */
@Deprecated(since = "0.4.0")
public final class CurrentLease {
  private CurrentLease() {}

  /** Same as {@link CurrentGrant#lease}. */
  public static Lease get() {
    return CurrentGrant.lease();
  }
}
