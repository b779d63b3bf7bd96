/** Machines and processes on which a test injects faults. Start at {@link Machine}. */
@NullMarked
package io.baton.jepsen.machine;

import org.jspecify.annotations.NullMarked;
