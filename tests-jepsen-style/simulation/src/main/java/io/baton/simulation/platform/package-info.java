/** Simulated time, processes, disks and network. */
@NullMarked
package io.baton.simulation.platform;

import org.jspecify.annotations.NullMarked;
