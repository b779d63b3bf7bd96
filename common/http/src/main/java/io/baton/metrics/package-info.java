/**
 * The {@code /metrics} endpoint of coordinators, agents and supervisors. Only {@link
 * io.baton.metrics.MeterGroup} and {@code PrometheusExposition} depend on Micrometer, and neither
 * is used before the first request. Metrics therefore add no startup time, and Micrometer is
 * optional for a service.
 */
@NullMarked
package io.baton.metrics;

import org.jspecify.annotations.NullMarked;
