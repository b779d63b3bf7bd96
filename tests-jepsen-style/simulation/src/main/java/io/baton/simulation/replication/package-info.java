/** A model of a replicated database, and the code that connects it to the simulated agents. */
@NullMarked
package io.baton.simulation.replication;

import org.jspecify.annotations.NullMarked;
