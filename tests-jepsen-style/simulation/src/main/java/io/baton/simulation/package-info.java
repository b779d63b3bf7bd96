/**
 * A deterministic simulation of a whole cluster and its agents, on one thread and from one seed.
 * The real state machine, leader tasks and agent logic run against a simulated log, network, clocks
 * and processes.
 */
@NullMarked
package io.baton.simulation;

import org.jspecify.annotations.NullMarked;
