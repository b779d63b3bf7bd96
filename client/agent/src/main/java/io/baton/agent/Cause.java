package io.baton.agent;

/** The reason why a lease ended and the member became passive. */
public enum Cause {
  /** The lease's local deadline passed, because no coordinator acknowledged a renewal in time. */
  DEADLINE,
  /** {@code onActive} threw an exception. */
  PROMOTION_FAILED,
  /** The start did not succeed within its allowance, which is {@code promote-deadline} or more. */
  PROMOTION_TIMEOUT,
  /** The service released the lease. */
  RESIGNED,
  /** The agent is closing. */
  CLOSING,
  /** The cluster no longer has a record of the lease, or another cluster has replaced it. */
  LOST,
  /** An operator is moving the lease to another member. */
  SWITCHOVER,
  /** The group was deleted. */
  GROUP_DELETED,
  /** A new process has taken over the member's id. */
  SUPERSEDED,
  /** The cluster revoked the lease for any other reason. */
  REVOKED,
  /** The service reported a failure with {@link GroupHandle#fail}. */
  FAILED
}
