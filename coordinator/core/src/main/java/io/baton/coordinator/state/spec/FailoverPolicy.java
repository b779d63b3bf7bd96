package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.model.PeerAgreement;

/**
 * Defines what happens when the holder of a lease fails.
 *
 * @param kind who decides on a failover
 * @param disconnectGraceMillis 0, except in data that was stored below {@link
 *     ReplayRule#NO_DISCONNECT_GRACE}: how long a session survived a broken connection
 * @param lockDelayMillis how long a slot stays free if its holder did not report a stop
 * @param coolDownMillis how long optional automatic moves are suspended after a failover
 * @param flapBudget the number of failovers within the flap window after which the group waits for
 *     an operator, or 0 for no limit
 * @param flapWindowMillis the period over which failovers count against the flap budget
 * @param failback whether a preferred member gets the lease back
 * @param onCoordinatorLoss what an active member does when no coordinator responds
 */
public record FailoverPolicy(
    Kind kind,
    long disconnectGraceMillis,
    long lockDelayMillis,
    long coolDownMillis,
    int flapBudget,
    long flapWindowMillis,
    Failback failback,
    CoordinatorLoss onCoordinatorLoss) {

  /**
   * The default policy: automatic failover with a 10 s cool-down, and no lock delay, flap budget or
   * failback.
   */
  public static final FailoverPolicy DEFAULT =
      new FailoverPolicy(
          Kind.AUTOMATIC, 0, 0, 10_000, 0, 600_000, Failback.STAY, CoordinatorLoss.STOP);

  /** Returns this policy without the setting that only stored data can have. */
  public FailoverPolicy withoutDisconnectGrace() {
    return new FailoverPolicy(
        kind,
        0,
        lockDelayMillis,
        coolDownMillis,
        flapBudget,
        flapWindowMillis,
        failback,
        onCoordinatorLoss);
  }

  /** Selects who decides that another member becomes active. */
  public enum Kind {
    /** The coordinator fails over immediately. */
    AUTOMATIC,
    /** An operator must request each failover. */
    MANUAL,
    /**
     * An operator must request each failover, and the coordinator records what it would have done.
     */
    OBSERVE
  }

  /**
   * Selects what an active member does when its lease has expired and no coordinator has revoked
   * it.
   */
  public enum CoordinatorLoss {
    /** The member stops, which upholds guarantee 1: at most one member is active. */
    STOP,
    /**
     * The member keeps running, although another member may already be active. This is safe only
     * for resources that compare epochs and reject the older one.
     */
    HOLD_IF_FENCED,
    /**
     * The member keeps running while every other member that could become active promises not to
     * ({@link PeerAgreement}). Guarantee 1 still holds: at most one member is active.
     */
    HOLD_IF_PEERS_AGREE
  }

  /** Selects whether a lease moves back to a preferred member. */
  public enum Failback {
    /** The current holder keeps the lease. */
    STAY,
    /**
     * The lease moves to a member with a higher priority or a more preferred zone, once that member
     * is a candidate.
     */
    PREFERRED
  }
}
