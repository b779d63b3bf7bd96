/**
 * The coordinator's side of the protocol for local mode. Pure: no I/O, clock or threads.
 *
 * <p>Local mode is the real agent with a {@code LocalCoordinator} of its own, so it behaves as in
 * production, and cached test contexts share no state.
 */
@NullMarked
package io.baton.agent.internal.local;

import org.jspecify.annotations.NullMarked;
