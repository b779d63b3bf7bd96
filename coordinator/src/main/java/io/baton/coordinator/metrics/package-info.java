/**
 * The adapter for {@code /metrics}: counts what passes the ports of the service. Decides nothing.
 */
@NullMarked
package io.baton.coordinator.metrics;

import org.jspecify.annotations.NullMarked;
