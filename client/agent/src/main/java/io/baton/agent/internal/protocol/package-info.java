/**
 * The agent's side of the lease protocol, without a clock, I/O, threads or randomness of its own.
 * Its inputs are messages, clock readings and {@link io.baton.agent.internal.protocol.WorkFacts},
 * and its outputs are {@link io.baton.agent.internal.protocol.CoreEffects}.
 */
@NullMarked
package io.baton.agent.internal.protocol;

import org.jspecify.annotations.NullMarked;
