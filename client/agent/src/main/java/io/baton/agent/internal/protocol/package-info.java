/**
 * The agent's half of the lease protocol, without time, I/O, threads or randomness of its own:
 * messages and readings of the clock go in, {@link io.baton.agent.internal.protocol.CoreEffects}
 * come out.
 */
@NullMarked
package io.baton.agent.internal.protocol;

import org.jspecify.annotations.NullMarked;
