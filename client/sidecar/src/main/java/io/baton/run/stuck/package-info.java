/** Finds out whether a supervised program hangs, and where. */
@NullMarked
package io.baton.run.stuck;

import org.jspecify.annotations.NullMarked;
