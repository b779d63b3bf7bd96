package io.baton.coordinator.state.command;

/** A claim, as its agent knows it. */
public record ClaimRef(long session, String group, long number) {}
