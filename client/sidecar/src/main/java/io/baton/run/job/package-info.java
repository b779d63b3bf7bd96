/** Runs a command to completion under a lock, for {@code baton once} and {@code baton lock}. */
@NullMarked
package io.baton.run.job;

import org.jspecify.annotations.NullMarked;
