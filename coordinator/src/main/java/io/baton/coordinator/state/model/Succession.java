package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * The conditions for choosing the next primary of a group with replication.
 *
 * @param positionRequest the revision since which positions count as fresh, or 0 while the slot is
 *     held
 * @param finalPosition the position that a successor should reach, or null in a failover
 * @param acceptedMembership the join revision of the member for which an operator has accepted data
 *     loss, or 0
 * @param unverified whether the records may be outdated, because the cluster was restored or rolled
 *     back
 */
public record Succession(
    long positionRequest,
    @Nullable FinalPosition finalPosition,
    long acceptedMembership,
    boolean unverified) {
  /** The value while a primary is active. */
  public static final Succession NONE = new Succession(0, null, 0, false);

  public Succession withRequest(long revision) {
    return new Succession(revision, finalPosition, acceptedMembership, unverified);
  }

  public Succession withFinalPosition(@Nullable FinalPosition next) {
    return new Succession(positionRequest, next, acceptedMembership, unverified);
  }

  public Succession withLossAcceptedFor(long joinRevision) {
    return new Succession(positionRequest, finalPosition, joinRevision, unverified);
  }
}
