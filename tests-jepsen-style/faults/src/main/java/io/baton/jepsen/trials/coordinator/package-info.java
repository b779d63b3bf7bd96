/** Trials in which coordinators fail, restart or are replaced. */
@NullMarked
package io.baton.jepsen.trials.coordinator;

import org.jspecify.annotations.NullMarked;
