package io.baton.agent.internal.protocol;

import java.util.random.RandomGenerator;

/** The collaborators and settings that all parts of an {@link AgentCore} share. */
public record CoreContext(
    CoreEffects effects,
    LeaseDurations durations,
    RandomGenerator random,
    boolean haltWhenStuck,
    boolean expectsRestart) {}
