/** The invariants that every simulation checks, one per class. */
@NullMarked
package io.baton.simulation.invariant;

import org.jspecify.annotations.NullMarked;
