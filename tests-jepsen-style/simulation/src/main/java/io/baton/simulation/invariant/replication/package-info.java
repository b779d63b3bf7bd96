/** The invariants of replicated groups, which compare decisions with the model databases. */
@NullMarked
package io.baton.simulation.invariant.replication;

import org.jspecify.annotations.NullMarked;
