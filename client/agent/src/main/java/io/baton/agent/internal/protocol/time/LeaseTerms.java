package io.baton.agent.internal.protocol.time;

/**
 * The current group settings that a lease exposes to the running service.
 *
 * @param holdIfFenced whether the group's policy is {@code hold-if-fenced}
 */
public record LeaseTerms(long ttlNanos, long demoteNanos, boolean holdIfFenced) {}
