package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.health.ProcessPauses;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import java.util.random.RandomGenerator;

/** The collaborators and settings that all parts of an {@link AgentCore} share. */
public record CoreContext(
    CoreEffects effects,
    WorkFacts work,
    Connections connections,
    LeaseDurations durations,
    ProcessPauses pauses,
    RandomGenerator random,
    boolean haltWhenStuck,
    boolean expectsRestart) {}
