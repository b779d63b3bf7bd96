package io.baton.coordinator.state.model;

/**
 * An operator's word that nothing is to be moved.
 *
 * @param revision at which it was said
 * @param actor who said it
 */
public record PauseRecord(long revision, Actor actor) {}
