/** Defines, schedules and injects the faults of a simulation. */
@NullMarked
package io.baton.simulation.fault;

import org.jspecify.annotations.NullMarked;
