/** Runs health checks and resynchronization, and derives a member's readiness from them. */
@NullMarked
package io.baton.agent.internal.health;

import org.jspecify.annotations.NullMarked;
