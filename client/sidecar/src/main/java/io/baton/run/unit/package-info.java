/**
 * Runs existing systemd units under a lease. Start at {@link ManagedUnits}.
 *
 * <p>A drop-in puts the units into one slice, and lets them start only while a file, the gate,
 * exists. That file belongs to the lease service, whose watchdog only renewals extend. However the
 * lease service ends, systemd then runs a script that kills the units.
 */
@NullMarked
package io.baton.run.unit;

import org.jspecify.annotations.NullMarked;
