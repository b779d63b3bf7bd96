package io.baton.agent.internal.protocol.takeover;

import org.jspecify.annotations.Nullable;

/**
 * What the protocol core knows about a member's ability to take over. It outlasts the connection
 * and the membership, so that an outage of the coordinators changes no probe.
 *
 * @param standing the latest judgment of the coordinators, or null before the first assignment
 * @param objection what the member itself knows against a takeover, or an empty string
 * @param setBack see {@link StartConfirmation#isSetBack}
 */
public record Candidacy(@Nullable Standing standing, String objection, boolean setBack) {}
