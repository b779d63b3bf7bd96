package io.baton.coordinator.state.model;

/**
 * Records that an operator drained a member or a host. Drained members give up their leases and get
 * no new ones.
 *
 * @param revision the revision of the drain
 * @param actor the operator who requested it
 * @param parallel how many groups may leave a host or a zone at once, or 0 for one
 */
public record DrainRecord(long revision, Actor actor, int parallel) {}
