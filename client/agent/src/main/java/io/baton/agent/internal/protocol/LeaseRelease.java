package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;

/**
 * A graceful release of a lease: the lease is renewed until its work has stopped.
 *
 * @param cause passed to onPassive
 * @param detail human-readable reason; may be empty
 * @param byHolder whether the agent started it (resign or close); it cannot be withdrawn then
 * @param sinceNanos when it began, in agent time
 */
record LeaseRelease(Cause cause, String detail, boolean byHolder, long sinceNanos) {
  static LeaseRelease requested(Cause cause, long now) {
    return new LeaseRelease(cause, "", false, now);
  }

  static LeaseRelease byHolder(Cause cause, String detail, long now) {
    return new LeaseRelease(cause, detail, true, now);
  }
}
