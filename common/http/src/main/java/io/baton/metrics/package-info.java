/**
 * The page {@code /metrics} of coordinators, agents and supervisors. Only {@link
 * io.baton.metrics.MeterGroup} and {@code PrometheusExposition} know Micrometer, and nothing runs
 * them before somebody asks: a process starts as quickly as without it, and a service may lack it.
 */
@NullMarked
package io.baton.metrics;

import org.jspecify.annotations.NullMarked;
