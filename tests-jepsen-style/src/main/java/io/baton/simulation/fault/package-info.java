/** The faults of a simulation, their schedule, and their injection. */
@NullMarked
package io.baton.simulation.fault;

import org.jspecify.annotations.NullMarked;
