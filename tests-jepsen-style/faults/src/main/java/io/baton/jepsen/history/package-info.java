/** Writes the history of a run to a file for later analysis. */
@NullMarked
package io.baton.jepsen.history;

import org.jspecify.annotations.NullMarked;
