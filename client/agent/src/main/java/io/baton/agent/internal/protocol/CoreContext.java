package io.baton.agent.internal.protocol;

import java.util.random.RandomGenerator;

/** What every part of one core shares. */
record CoreContext(
    CoreEffects effects,
    LeaseDurations leaseLength,
    RandomGenerator random,
    boolean haltWhenStuck,
    boolean comesBack) {}
