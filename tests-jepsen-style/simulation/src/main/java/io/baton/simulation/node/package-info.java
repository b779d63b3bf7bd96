/** Simulated agents, coordinators, services and operators, which wrap the production code. */
@NullMarked
package io.baton.simulation.node;

import org.jspecify.annotations.NullMarked;
