/** The coordinators, members, network, disks and clocks that a torture run injects faults into. */
@NullMarked
package io.baton.jepsen.environment;

import org.jspecify.annotations.NullMarked;
