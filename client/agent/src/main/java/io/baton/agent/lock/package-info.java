/**
 * Named distributed locks. A lock is created by its first request, and disappears when no caller
 * holds it or waits for it. Start with {@link io.baton.agent.lock.Locks}.
 */
@NullMarked
package io.baton.agent.lock;

import org.jspecify.annotations.NullMarked;
