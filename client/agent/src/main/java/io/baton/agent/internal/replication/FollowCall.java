package io.baton.agent.internal.replication;

import io.baton.agent.ActiveMember;

/**
 * A call that makes the service replicate from a primary.
 *
 * @param reclones whether the service must copy the data again, even if it could follow
 */
public record FollowCall(ActiveMember primary, boolean reclones) {}
