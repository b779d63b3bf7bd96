/** The trial of the crash witness. */
@NullMarked
package io.baton.jepsen.trials.witness;

import org.jspecify.annotations.NullMarked;
