package io.baton.coordinator.state;

/** A claim, as its agent knows it. */
public record ClaimRef(long session, String group, long number) {}
