package io.baton.agent.internal.protocol.agreement;

/**
 * Determines what an active member does if its lease's deadline has passed, but no coordinator has
 * revoked the lease.
 */
public enum CoordinatorLossPolicy {
  /** The member stops. */
  STOP,
  /**
   * The member keeps working under the unconfirmed lease. Its fenced resource rejects it once a
   * successor has written.
   */
  HOLD_IF_FENCED,
  /** The member keeps working for as long as all peers on its list promise not to become active. */
  HOLD_IF_PEERS_AGREE
}
