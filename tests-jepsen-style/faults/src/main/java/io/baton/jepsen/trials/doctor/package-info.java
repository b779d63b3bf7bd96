/** Injects faults into a real cluster, and checks the diagnosis of {@code baton doctor}. */
@NullMarked
package io.baton.jepsen.trials.doctor;

import org.jspecify.annotations.NullMarked;
