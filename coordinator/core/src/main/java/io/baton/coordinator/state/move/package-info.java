/** Tells clients how their moves stand. It only reads, and no decision depends on it. */
@NullMarked
package io.baton.coordinator.state.move;

import org.jspecify.annotations.NullMarked;
