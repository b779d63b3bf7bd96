/** Injects faults into real coordinators, and follows the manual's procedures to recover. */
@NullMarked
package io.baton.jepsen.coordinators;

import org.jspecify.annotations.NullMarked;
