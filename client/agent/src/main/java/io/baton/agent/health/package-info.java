/**
 * Health checks with rise and fall thresholds, and stall detection for a service's loops. The
 * agent's runtime runs the checks.
 */
@NullMarked
package io.baton.agent.health;

import org.jspecify.annotations.NullMarked;
