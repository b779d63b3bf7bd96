package io.baton.agent.internal.replication;

import io.baton.agent.ActiveMember;

/**
 * A call that makes the service replicate from a primary.
 *
 * @param reclones whether to call {@code reclone} instead of {@code follow}
 */
public record FollowCall(ActiveMember primary, boolean reclones) {}
