package io.baton.coordinator.state.model;

/**
 * An operator's word that a member, or all of a host, gives up its leases and gets none.
 *
 * @param revision at which it was said
 * @param actor who said it
 */
public record DrainRecord(long revision, Actor actor) {}
