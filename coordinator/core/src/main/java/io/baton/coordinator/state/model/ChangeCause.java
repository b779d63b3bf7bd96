package io.baton.coordinator.state.model;

/** The reason for a state change. */
public enum ChangeCause {
  /** An operator or a client requested the change, and no more specific cause applies. */
  REQUESTED,
  /** An operator moved the lease between two healthy members. */
  SWITCHOVER,
  /** The session was not renewed within the TTL. */
  SESSION_EXPIRED(true),
  /** The holder reported that it stopped being active on its own. */
  LAPSED(true),
  /** The holder failed to become active. */
  PROMOTION_FAILED(true),
  /** The holder gave up the lease voluntarily. */
  RESIGNED,
  /** The member left gracefully. */
  LEFT,
  /** The group was deleted. */
  GROUP_DELETED,
  /** A new incarnation replaced the member. */
  SUPERSEDED(true),
  /** A new incarnation replaced the member and proved that the old one is dead. */
  PROVEN_DEAD(true),
  /** The holder reported that it had stopped. */
  STOPPED,
  /** The holder did not report a stop within the TTL. */
  FORCED,
  /** A slot was free and a candidate was available. */
  FREE_SLOT,
  /** A member joined. */
  JOINED,
  /** The cluster was bootstrapped. */
  CLUSTER_FORMED,
  /** The leader lost most of its sessions at once, and assumes that it is at fault itself. */
  SELF_SUSPICION,
  /** The holder's connection broke. That ends no lease, so only stored history has this cause. */
  DISCONNECTED(true),
  /** The holder's health checks failed, and a healthier member was available. */
  UNHEALTHY(true),
  /** An operator drained the member, its host or its zone. */
  DRAINED,
  /** An operator revoked the lease. */
  REVOKED,
  /** An operator requested a failover. */
  FAILOVER,
  /** The lease moved back to a preferred member. */
  FAILBACK,
  /** The slots were rebalanced. */
  REBALANCED,
  /** The group's spec changed. */
  SPEC_CHANGED,
  /**
   * The group exhausted its flap budget, the number of failovers allowed within the flap window.
   */
  FLAPPING,
  /** A deadline passed, such as that of a planned switchover or a pause. */
  DEADLINE_PASSED,
  /** The holder reported that its service crashed or failed. */
  SERVICE_FAILED(true),
  /** A handover was aborted after the holder had begun to stop. */
  HANDOVER_ABORTED,
  /** A crash witness reported that the member's process has exited. */
  CRASHED(true),
  /** A member with a new rollout ID gets its trial. */
  ROLLOUT,
  /** The holder's program does not ask for the role, and another's does. */
  ROLE_UNUSED;

  private final boolean failure;

  ChangeCause() {
    this(false);
  }

  ChangeCause(boolean failure) {
    this.failure = failure;
  }

  /**
   * Returns whether this cause means that an operator or the policy took the lease from its holder.
   * Such a handover is completed even if grants in the group have been blocked since.
   */
  public boolean isHandover() {
    return switch (this) {
      case SWITCHOVER,
          REVOKED,
          FAILOVER,
          DRAINED,
          FAILBACK,
          REBALANCED,
          SPEC_CHANGED,
          UNHEALTHY,
          ROLLOUT,
          ROLE_UNUSED,
          HANDOVER_ABORTED ->
          true;
      default -> false;
    };
  }

  /** Returns whether the holder failed or an operator requested a failover. */
  public boolean isFailover() {
    return failure || this == FAILOVER;
  }

  /** Returns whether the holder is alive, and has reported that its work failed. */
  public boolean isFailureOfWork() {
    return this == PROMOTION_FAILED || this == SERVICE_FAILED;
  }

  /** Returns whether an outage of the coordinators would end a lease with this cause. */
  public boolean mayBeOutage() {
    return this == LAPSED || this == SESSION_EXPIRED;
  }

  /** Returns whether an operator explicitly moved or revoked the lease. */
  public boolean isOperatorCommand() {
    return this == SWITCHOVER || this == REVOKED || this == FAILOVER;
  }

  /**
   * Returns whether this cause means that the lease was lost to a failure of its holder, rather
   * than moved on purpose.
   */
  public boolean isFailure() {
    return failure;
  }
}
