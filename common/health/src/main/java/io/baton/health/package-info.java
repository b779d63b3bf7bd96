/** Evaluates the health of a group. Performs no I/O. */
@NullMarked
package io.baton.health;

import org.jspecify.annotations.NullMarked;
