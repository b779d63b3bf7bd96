/**
 * The local API, through which the processes of a command hold the active role, locks and runs.
 *
 * <p>Each request for a grant gets a thread, which makes the agent's blocking call, and stays in it
 * for as long as the holder works. The agent therefore supervises the holder like a task of an
 * embedded member. {@link io.baton.run.api.GrantKeeper} has the rules that all grants share.
 */
@NullMarked
package io.baton.run.api;

import org.jspecify.annotations.NullMarked;
