/** Models that track the state of a simulation and provide expected values to the invariants. */
@NullMarked
package io.baton.simulation.tracking;

import org.jspecify.annotations.NullMarked;
