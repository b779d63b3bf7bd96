package io.baton.agent.internal.protocol;

/**
 * The group's current settings, as far as a running service may ask for them.
 *
 * @param outlastsDeadline whether the group's policy is {@code hold-if-fenced}
 */
record LeaseTerms(long ttlNanos, long demoteNanos, boolean outlastsDeadline) {}
