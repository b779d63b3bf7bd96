/** Models that follow a simulation, and give the invariants their expected values. */
@NullMarked
package io.baton.simulation.tracking;

import org.jspecify.annotations.NullMarked;
